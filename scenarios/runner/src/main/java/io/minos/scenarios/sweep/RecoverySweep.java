package io.minos.scenarios.sweep;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.DiskJournal;
import io.minos.nemesis.disk.crash.OutsideFiles;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.runs.Provenance;
import io.minos.reports.summary.CommandSummary;
import io.minos.scenarios.cluster.BypassRestart;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.build.BuildObserver;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.pool.RunPool;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.SweepAim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Records one run of a cluster, and then restarts the same cluster on crash states from that run. */
public final class RecoverySweep {
    /** The directory of the recorded run, in the sweep's. */
    public static final String RECORDING = "recording";

    public static final String STATES = "states";
    /** The sweep's directory in that of a run which sweeps, until it has ended. */
    public static final String IN_RUN = "sweep";

    public static final int STATES_MAX = 10_000;
    private static final String NOT_SWEPT = "No crash state was tried, because the recorded run has a violation of its"
            + " own. Another seed or other workloads may avoid it.";
    /** Has a directory for each further cluster, until the sweep ends. */
    private static final String JOBS = "jobs";
    /** A cancelled job only has to kill its nodes, and put their logs back. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /**
     * @param time no state is begun after it; the recording does not count
     * @param posix whether only the sync of a directory saves its entries
     */
    public record Limits(Duration time, int states, boolean failFast, boolean posix) {}

    /** Performs a recorded run, and may show its progress. */
    public interface Follower {
        Judgement follow(Function<Progress, Run> run) throws IOException, InterruptedException;
    }

    /** Shows a sweep to the user. */
    public interface Display extends Follower {
        void conclude(Judgement judgement, Path run);

        /** Shows the result of the sweep, in full or briefly. */
        default void conclude(List<String> lines, Consumer<Brief> briefly) {
            lines.forEach(this::print);
        }

        void print(String line);

        /** Shows a line of progress. A terminal shows the activity in its place. */
        default void step(String activity, String line) {
            print(line);
        }
    }

    /** Provides clusters beside the first one. Each records a run of its own, because files may name addresses. */
    public interface FurtherClusters {
        /** Creates a cluster with recorded disks for a run in this directory, hands it to the job, and closes it. */
        void use(Path run, long seed, BypassRestart.Attempt<ManagedCluster, Boolean> job) throws Exception;
    }

    /** The judgement of a recorded run, and the time at which its history began. */
    private record Recorded(Judgement judgement, long originNanos) {}

    private final Plan plan;
    private final RunSpec spec;
    private final Limits limits;
    private final Baseline baseline;
    private final Path directory;
    private final Display display;
    private IntPredicate allowsBeside = running -> false;
    private FurtherClusters further = (run, seed, job) -> {};
    private Runnable afterRecording = () -> {};
    private BooleanSupplier isTimeUp = () -> false;
    private Predicate<String> isKnown = id -> false;
    private Optional<SweepResult> ended = Optional.empty();

    /** @param spec of the recorded run, whose directory is {@link #RECORDING} in the sweep's */
    public RecoverySweep(Plan plan, RunSpec spec, Limits limits, Baseline baseline, Display display) {
        this.plan = plan;
        this.spec = spec;
        this.limits = limits;
        this.baseline = baseline;
        this.display = display;
        directory = spec.directory().resolveSibling("");
    }

    /**
     * Returns the verdict without the findings that the baseline accepts.
     *
     * @param cluster has recorded disks and is not started yet
     */
    public Verdict perform(ManagedCluster cluster) throws IOException, InterruptedException {
        try (var grace = GracePeriod.open()) {
            return recordAndSweep(cluster);
        }
    }

    private Verdict recordAndSweep(ManagedCluster cluster) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        // If Minos is killed, the recorded run must not pass for the sweep.
        new SweepResult(spec.command(), List.of(), List.of(), List.of(), baseline).write(directory, false);
        var trial = new RecoveryTrial(cluster, spec);
        Recorded run = record(trial, display, isTimeUp);
        Judgement recorded = run.judgement();
        if (hasNewViolation(recorded)) {
            Judgement unswept = baseline.recordIn(SweepCheck.add(recorded, Verdict.UNKNOWN, NOT_SWEPT));
            Run.report(spec.directory(), unswept, RunLogs.in(spec.directory()));
            Files.delete(directory.resolve(SweepResult.FILE));
            int exitCode = baseline.verdict(unswept).exitCode();
            new CommandSummary(SweepCheck.NAME)
                    .findings(Triage.of(unswept))
                    .add(
                            SweepCheck.TEST,
                            unswept.verdict().name(),
                            exitCode,
                            Headline.of(unswept).sentence(),
                            spec.directory().resolve(Reports.HTML))
                    .write(directory, unswept.verdict().name(), exitCode, NOT_SWEPT, display::print);
            return baseline.verdict(unswept);
        }
        Recording recording = recording(trial, run);
        afterRecording.run();
        return sweep(trial, recording, recorded, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private boolean hasNewViolation(Judgement recorded) {
        return recorded.verdict() == Verdict.INVALID
                && !RunFindings.of(recorded).stream()
                        .allMatch(finding -> baseline.accepts(finding) || isKnown.test(finding.id()));
    }

    /**
     * Lets further clusters sweep at the same time.
     *
     * @param allows takes the number of clusters that run, and says whether one more may start
     */
    public void addClusters(IntPredicate allows, FurtherClusters clusters) {
        allowsBeside = allows;
        further = clusters;
    }

    /** Sets what is done between the recorded run and the first crash state. */
    public void afterRecording(Runnable step) {
        afterRecording = step;
    }

    /** Sets a further reason to end the recorded load, and to begin no more states. */
    public void endWhen(BooleanSupplier timeUp) {
        isTimeUp = timeUp;
    }

    /** Lets the sweep go on beside the findings with such ids, as it does beside those that the baseline accepts. */
    public void goOnBeside(Predicate<String> known) {
        isKnown = known;
    }

    /** Prints the findings of a sweep that has been performed. */
    public void conclude() throws IOException {
        if (ended.isPresent()) {
            display.conclude(ended.get().lines(directory), brief -> ended.get().describe(brief, directory));
            return;
        }
        display.conclude(JudgementFile.read(spec.directory().resolve(Reports.RESULT)), spec.directory());
        display.print(NOT_SWEPT);
    }

    /**
     * Turns a sweep whose cluster is closed into one run directory, which campaigns, hunts and gates can read. The run
     * is the first state with a violation, or else the recorded run with the sweep's verdict.
     */
    public Judgement moveTo(Path run) throws IOException {
        Path example = directory.resolve(
                ended.flatMap(result -> result.example(isKnown)).orElse(RECORDING));
        Judgement moved = JudgementFile.read(example.resolve(Reports.RESULT));
        AbandonedRun.moveUp(example, run);
        keepLogsOfUndecidedStates(run);
        FileTrees.delete(directory);
        if (ended.isPresent()) ended.get().swept().writeTo(run);
        Judgement judgement = ended.map(result -> result.addedTo(moved)).orElse(moved);
        Run.report(run, judgement, RunLogs.in(run));
        return judgement;
    }

    /** The user needs them to confirm an exit or a hang. The rest of such a state would count as a run of its own. */
    private void keepLogsOfUndecidedStates(Path run) throws IOException {
        for (Path state : FileTrees.entries(directory.resolve(STATES))) {
            Path result = state.resolve(Reports.RESULT);
            if (Files.exists(result) && !JudgementFile.read(result).toConfirm().isEmpty()) {
                Files.move(
                        state.resolve(RunLogs.NODES),
                        Files.createDirectories(run.resolve(STATES)).resolve(state.getFileName()));
            }
        }
    }

    private Recorded record(RecoveryTrial trial, Follower follower, BooleanSupplier endsLoad)
            throws IOException, InterruptedException {
        ManagedCluster cluster = trial.cluster();
        trial.disks().forEach(RecordedDisk::beginJournal);
        var originNanos = new AtomicLong();
        Judgement judged = follower.follow(progress -> new Run(
                plan,
                trial.spec(),
                cluster,
                (recorder, random) -> {
                    progress.endLoadWhen(endsLoad);
                    originNanos.set(((HistoryWriter) recorder).originNanos());
                    return Faults.of(cluster.nemesis(recorder, random));
                },
                progress));
        cluster.stopRecording();
        cluster.killAll();
        return new Recorded(judged, originNanos.get());
    }

    private static Recording recording(RecoveryTrial trial, Recorded run) throws IOException {
        List<DiskJournal> journals = new ArrayList<>();
        for (RecordedDisk disk : trial.disks()) {
            journals.add(disk.endJournal());
        }
        return Recording.ofRun(
                HistoryReader.read(Reports.history(trial.spec().directory())), run.originNanos(), journals);
    }

    private boolean cutsPower() {
        return plan.scenario().promises().covers(FaultKind.POWER_CUT.text());
    }

    private CrashOrder order(Recording recording, long seed) {
        Optional<SweepAim> aim = plan.scenario().sweepAt();
        List<CrashState> states = cutsPower() ? List.of(CrashState.values()) : List.of(CrashState.EVERYTHING);
        var order = new CrashOrder(
                recording,
                states,
                limits.posix(),
                seed,
                new SweptPoints(plan.scenario().swept()),
                aim);
        aim.filter(SweepAim::setUpSynced).ifPresent(any -> order.syncSetUp());
        return order;
    }

    private Verdict sweep(RecoveryTrial trial, Recording recording, Judgement recorded, Duration recordingTime)
            throws IOException, InterruptedException {
        CrashOrder order = order(recording, spec.seed());
        boolean isAimed = plan.scenario().sweepAt().isPresent();
        var result = new SweepResult(
                spec.command(),
                order.points().names(),
                notes(recording, trial),
                doubts(order.points(), trial, recorded),
                baseline);
        if (recorded.verdict() == Verdict.INVALID) {
            result.noteKnownViolation(Headline.of(recorded).sentence());
        }
        if (!plan.scenario().promises().durable()) {
            result.allowLosses();
        }
        var ledger = new StateLedger(
                result,
                directory,
                limits,
                display,
                soFar -> soFar.isInexact()
                        || (limits.failFast() && soFar.hasNewFinding(isKnown))
                        || (isAimed && soFar.outcome() == Verdict.INVALID),
                isTimeUp);
        ledger.say("The recorded run has " + Quantity.of(order.points().count(), "crash point") + ".");
        new RunPool("sweep-job", GRACE).drain(new SweepSource(allowsBeside, recordingTime, ledger, number -> {
            if (number == 1) new SweepJob(trial, recording, order, baseline, ledger).perform();
            else sweepBeside(number, ledger);
        }));
        FileTrees.delete(directory.resolve(JOBS));
        Optional<BuildObserver> build = trial.cluster().capability(BuildObserver.class);
        if (build.isPresent()) {
            Reports.replace(
                    spec.directory().resolve(BuildObserver.LATER_RECORD),
                    build.get().facts(recording.history().run()).path(Provenance.BUILD) + "\n");
        }
        if (result.outcome() != Verdict.INVALID && !result.isInexact()) {
            order.missedAimInRecovery()
                    .ifPresent(point -> result.doubt("No recovery reached the point \"" + point + "\"."));
            if (!isAimed && order.next().isPresent()) {
                result.note("States are left. Each point has up to eight kinds, and a bug may show in only one of"
                        + " them.");
            }
        }
        boolean finished = !GracePeriod.hasBegun();
        if (!finished) result.doubt("The sweep was interrupted.");
        result.write(directory, finished);
        result.summarize(directory, finished, display::print);
        ended = Optional.of(result);
        return result.outcome();
    }

    /** Records a run with another seed on a further cluster, and adds its states to those of the sweep. */
    private void sweepBeside(int number, StateLedger ledger) throws Exception {
        Path run = Files.createDirectories(directory.resolve(Path.of(JOBS, Integer.toString(number), RECORDING)));
        long seed = spec.seed() + number - 1;
        var own = spec.part(plan.scenario(), seed, run);
        ScenarioCopy.write(run, plan.scenario(), seed);
        ledger.say("Cluster " + number + " records a run of its own.");
        further.use(run, seed, cluster -> {
            var trial = new RecoveryTrial(cluster, own);
            Recorded recorded = record(trial, runs -> runs.apply(new Progress()).perform(), ledger::isOver);
            if (SweepJob.isSuspect(recorded.judgement())) {
                cluster.close();
                ledger.addRecordedRun(baseline.recordIn(recorded.judgement()), run);
            } else if (!ledger.isOver()) {
                Recording recording = recording(trial, recorded);
                CrashOrder order = order(recording, seed);
                ledger.update(result -> result.addPoints(order.points().names()));
                new SweepJob(trial, recording, order, baseline, ledger).perform();
            }
            return true;
        });
    }

    /** Returns why the sweep cannot pass, whatever its states show. */
    private List<String> doubts(CrashPoints points, RecoveryTrial trial, Judgement recorded) {
        List<String> doubts = new ArrayList<>();
        if (points.missedAim()) {
            doubts.add("The recorded run never reached the point \""
                    + plan.scenario().sweepAt().orElseThrow().point() + "\".");
        } else if (points.count() == 0) {
            doubts.add("Minos saw no node change a file in its data directory during the load.");
            SweepJob.outside(trial, OutsideFiles::changed).ifPresent(doubts::add);
        } else if (baseline.verdict(recorded) != Verdict.VALID) {
            doubts.add("The recorded run is " + Headline.of(recorded).line());
        }
        return doubts;
    }

    private List<String> notes(Recording recording, RecoveryTrial trial) {
        List<String> notes =
                new ArrayList<>(SweepJob.mapped(recording, trial).stream().toList());
        List<String> saved = recording.journals().stream()
                .flatMap(one -> one.savedWithoutDirectorySync(recording.window().toNanos()).stream())
                .map(CrashPoints::withoutNumbers)
                .distinct()
                .limit(3)
                .toList();
        if (!cutsPower()) {
            notes.add("The store's guarantees do not cover power cuts, so every state keeps all that was written.");
        } else if (!limits.posix() && !saved.isEmpty()) {
            notes.add("No sync of the directory followed the " + String.join(", the ", saved) + ". On ext4 and XFS"
                    + " a later sync saves such changes too; --posix tests without that.");
        }
        return notes;
    }
}
