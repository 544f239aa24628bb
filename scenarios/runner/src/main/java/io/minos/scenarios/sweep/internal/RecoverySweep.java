package io.minos.scenarios.sweep.internal;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.internal.crash.CrashState;
import io.minos.nemesis.internal.crash.DiskJournal;
import io.minos.nemesis.internal.crash.OutsideFiles;
import io.minos.nemesis.internal.crash.RecordedDisk;
import io.minos.nemesis.internal.crash.RecordedDisks;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.internal.finding.Baseline;
import io.minos.reports.internal.finding.RunFindings;
import io.minos.reports.internal.finding.Triage;
import io.minos.reports.internal.summary.CommandSummary;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.logs.internal.Brief;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.internal.SweepAim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records one run of a cluster, and then restarts the same cluster on crash states from that run. */
public final class RecoverySweep {
    /** The directory of the recorded run, in the sweep's. */
    public static final String RECORDING = "recording";
    public static final String STATES = "states";
    /** The sweep's directory in that of a run which sweeps, until it has ended. */
    public static final String IN_RUN = "sweep";
    public static final int STATES_MAX = 10_000;
    /** An earlier crash leaves the checks nothing to judge. */
    private static final int OPERATIONS_MIN = 30;
    private static final String NOT_SWEPT = "No crash state was tried, because the recorded run has a violation of its"
            + " own. Another seed or other workloads may avoid it.";
    private static final String SAVED_LOGS = "recording-logs";

    /**
     * @param time no state is begun after it; the recording does not count
     * @param posix whether only the sync of a directory saves its entries
     */
    public record Limits(Duration time, int states, boolean failFast, boolean posix) {}

    /** Shows a sweep to the user. */
    public interface Display {
        /** Performs the recorded run, and shows its progress. */
        Judgement follow(Function<Progress, Run> run) throws IOException, InterruptedException;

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

    private final Plan plan;
    private final Options options;
    private final Limits limits;
    private final Baseline baseline;
    private final Path directory;
    private final Display display;
    private List<RecordedDisk> disks = List.of();
    private long originNanos;
    private BooleanSupplier isTimeUp = () -> false;
    private Predicate<String> isKnown = id -> false;
    private Optional<SweepResult> ended = Optional.empty();

    /** @param options of the recorded run, whose directory is {@link #RECORDING} in the sweep's */
    public RecoverySweep(Plan plan, Options options, Limits limits, Baseline baseline, Display display) {
        this.plan = plan;
        this.options = options;
        this.limits = limits;
        this.baseline = baseline;
        this.display = display;
        directory = options.directory().resolveSibling("");
    }

    /**
     * Returns the verdict without the findings that the baseline accepts.
     *
     * @param cluster has recorded disks and is not started yet
     */
    public Verdict perform(ManagedCluster cluster) throws IOException, InterruptedException {
        disks = cluster.capabilities().get(RecordedDisks.class).all();
        disks.forEach(RecordedDisk::beginJournal);
        Judgement recorded = record(cluster);
        cluster.stopRecording();
        cluster.killAll();
        if (recorded.verdict() == Verdict.INVALID && !RunFindings.of(recorded).stream()
                .allMatch(finding -> baseline.accepts(finding) || isKnown.test(finding.id()))) {
            Judgement unswept = baseline.recordIn(SweepCheck.add(recorded, Verdict.UNKNOWN, NOT_SWEPT));
            Run.report(options.directory(), unswept, RunLogs.in(options.directory()));
            int exitCode = baseline.verdict(unswept).exitCode();
            new CommandSummary(SweepCheck.NAME).findings(Triage.of(unswept))
                    .add(SweepCheck.TEST, unswept.verdict().name(), exitCode, Headline.of(unswept).sentence(),
                            options.directory().resolve(Reports.HTML))
                    .write(directory, unswept.verdict().name(), exitCode, NOT_SWEPT, display::print);
            return baseline.verdict(unswept);
        }
        List<DiskJournal> journals = new ArrayList<>();
        for (RecordedDisk disk : disks) {
            journals.add(disk.endJournal());
        }
        History history = HistoryReader.read(Reports.history(options.directory()));
        Path nodes = options.directory().resolve(RunLogs.NODES);
        var trial = new RecoveryTrial(cluster, options, history, originNanos, nodes);
        trial.copyLogs(directory.resolve(SAVED_LOGS));
        trial.deleteLogs();
        try {
            return sweep(trial, journals, history, recorded);
        } finally {
            trial.deleteLogs();
            for (String node : RunLogs.in(directory.resolve(SAVED_LOGS)).keySet()) {
                for (Path file : RunLogs.files(directory.resolve(SAVED_LOGS).resolve(RunLogs.NODES), node)) {
                    Files.move(file, nodes.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            FileTrees.delete(directory.resolve(SAVED_LOGS));
        }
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
        display.conclude(JudgementFile.read(options.directory().resolve(Reports.RESULT)), options.directory());
        display.print(NOT_SWEPT);
    }

    /**
     * Turns a sweep whose cluster is closed into one run directory, which campaigns, hunts and gates can read. The run
     * is the first state with a violation, or else the recorded run with the sweep's verdict.
     */
    public Judgement moveTo(Path run) throws IOException {
        try (Stream<Path> entries = Files.list(
                directory.resolve(ended.flatMap(result -> result.example(isKnown)).orElse(RECORDING)))) {
            for (Path entry : entries.toList()) {
                Files.move(entry, run.resolve(entry.getFileName()));
            }
        }
        keepLogsOfUndecidedStates(run);
        FileTrees.delete(directory);
        if (ended.isPresent()) ended.get().swept().writeTo(run);
        Judgement moved = JudgementFile.read(run.resolve(Reports.RESULT));
        Judgement judgement = ended.map(result -> result.addedTo(moved)).orElse(moved);
        Run.report(run, judgement, RunLogs.in(run));
        return judgement;
    }

    /** The user needs them to confirm an exit or a hang. The rest of such a state would count as a run of its own. */
    private void keepLogsOfUndecidedStates(Path run) throws IOException {
        for (Path state : FileTrees.entries(directory.resolve(STATES))) {
            Path result = state.resolve(Reports.RESULT);
            if (Files.exists(result) && !JudgementFile.read(result).toConfirm().isEmpty()) {
                Files.move(state.resolve(RunLogs.NODES),
                        Files.createDirectories(run.resolve(STATES)).resolve(state.getFileName()));
            }
        }
    }

    private Judgement record(ManagedCluster cluster) throws IOException, InterruptedException {
        return display.follow(progress -> new Run(plan, options, cluster, (recorder, random) -> {
            progress.endLoadWhen(isTimeUp);
            originNanos = ((HistoryWriter) recorder).originNanos();
            return Faults.of(cluster.nemesis(recorder, random));
        }, progress));
    }

    private long nanosOf(Phase phase, History history) {
        return originNanos + history.events().get((int) history.phaseIndex(phase.text()).orElseThrow()).timeNanos();
    }

    private boolean cutsPower() {
        return plan.scenario().promises().covers(FaultKind.POWER_CUT.text());
    }

    private Verdict sweep(RecoveryTrial trial, List<DiskJournal> journals, History history, Judgement recorded)
            throws IOException, InterruptedException {
        long loadNanos = nanosOf(Phase.LOAD, history);
        long fromNanos = originNanos + history.operations().stream()
                .filter(operation -> originNanos + operation.invokedNanos() >= loadNanos)
                .filter(operation -> operation.ofLoad() && operation.ok()).limit(OPERATIONS_MIN)
                .mapToLong(operation -> operation.completedNanos()).max()
                .orElse(loadNanos - originNanos);
        long toNanos = nanosOf(Phase.HEAL, history);
        Optional<SweepAim> aim = plan.scenario().sweepAt();
        List<CrashState> states = !cutsPower() ? List.of(CrashState.EVERYTHING)
                : aim.map(only -> List.of(only.state())).orElse(List.of(CrashState.values()));
        var points = new CrashPoints(journals, fromNanos, toNanos, states, limits.posix(), options.seed(),
                new SweptPoints(plan.scenario().swept()), aim);
        aim.filter(SweepAim::setUpSynced).ifPresent(any -> points.syncSetUp(loadNanos));
        List<String> doubts = new ArrayList<>();
        if (points.missedAim()) {
            doubts.add("The recorded run never reached the point \"" + aim.get().point() + "\".");
        } else if (points.count() == 0) {
            doubts.add("Minos saw no node change a file in its data directory during the load.");
            outside(OutsideFiles::changed).ifPresent(doubts::add);
        } else if (baseline.verdict(recorded) != Verdict.VALID) {
            doubts.add("The recorded run is " + Headline.of(recorded).line());
        }
        var result = new SweepResult(options.command(), points.count(), notes(journals, toNanos), doubts, baseline);
        if (recorded.verdict() == Verdict.INVALID) {
            result.noteKnownViolation(Headline.of(recorded).sentence());
        }
        if (!plan.scenario().promises().durable()) {
            result.allowLosses();
        }
        display.step("restarting on crash state 1",
                "The recorded run has " + Quantity.of(points.count(), "crash point") + ".");
        long endNanos = System.nanoTime() + limits.time().toNanos();
        while (result.size() < limits.states() && System.nanoTime() - endNanos < 0 && !isTimeUp.getAsBoolean()
                && !result.isInexact() && !(limits.failFast() && result.hasNewFinding(isKnown))
                && !(aim.isPresent() && result.outcome() == Verdict.INVALID)) {
            Optional<ClusterCrash> crash = points.next();
            if (crash.isEmpty()) {
                break;
            }
            boolean hadFinding = result.verdict() == Verdict.INVALID;
            tryState(trial, crash.get(), journals, result);
            if (!hadFinding && result.verdict() == Verdict.INVALID) {
                // A file that the first start left unsynced would fail every state, and hide all other bugs.
                points.syncSetUp(loadNanos);
            }
        }
        if (result.outcome() != Verdict.INVALID && !result.isInexact() && aim.isEmpty() && points.next().isPresent()) {
            result.note("States are left. Each point has up to eight kinds, and a bug may show in only one of them.");
        }
        result.write(directory, true);
        result.summarize(directory, true, display::print);
        ended = Optional.of(result);
        return result.outcome();
    }

    private void tryState(RecoveryTrial trial, ClusterCrash crash, List<DiskJournal> journals, SweepResult result)
            throws IOException, InterruptedException {
        String name = STATES + "/" + (result.size() + 1);
        disks.forEach(disk -> disk.outside().watchReads());
        Judgement judgement = baseline.recordIn(SweepCheck.withoutLoad(trial.perform(crash, directory.resolve(name))));
        if (judgement.failed()) {
            throw new IOException(String.join(" ", judgement.harnessFailures()));
        }
        // A state without the unsynced writes to a mapping is harder than a kill, so only its pass counts.
        Optional<String> inexact = notRebuilt(journals)
                .or(() -> mapped(journals).filter(any -> judgement.verdict() == Verdict.INVALID));
        SweepResult.State state = result.add(crash, judgement, inexact, name);
        if (state.directory().isEmpty()) {
            FileTrees.delete(directory.resolve(name));
        } else {
            trial.keep(crash, judgement, inexact.isEmpty(), directory.resolve(name));
        }
        display.step("restarting on crash state " + (result.size() + 1)
                + (result.verdict() == Verdict.INVALID ? ", after a violation" : ""), state.line());
        result.write(directory, false);
        result.summarize(directory, false, warning -> { });
    }

    /** Returns why the state that was just tried is one that no crash leaves. */
    private Optional<String> notRebuilt(List<DiskJournal> journals) {
        return journals.stream().flatMap(one -> one.unseen().stream()).findFirst()
                .map(file -> "Minos could not see how " + (file.isEmpty() ? "the data directory" : file)
                        + " changed, so it cannot rebuild the files of a crash.")
                .or(() -> outside(OutsideFiles::neededForRecovery));
    }

    private Optional<String> outside(Function<OutsideFiles, Optional<Path>> selected) {
        return disks.stream().flatMap(disk -> selected.apply(disk.outside()).stream()).findFirst()
                .map(file -> "The store keeps " + file + " outside its data directory, where Minos cannot rebuild it;"
                        + " move it into {data}.");
    }

    /** Returns why a state may lack changes that no crash within the guarantees would lose. */
    private Optional<String> mapped(List<DiskJournal> journals) {
        return journals.stream().flatMap(one -> one.mapped().stream().filter(any -> !cutsPower()))
                .findFirst().map(file -> "Minos could not see when " + file
                        + " changed, so a state that fails is UNKNOWN and not INVALID.");
    }

    private List<String> notes(List<DiskJournal> journals, long nanos) {
        List<String> notes = new ArrayList<>(mapped(journals).stream().toList());
        List<String> saved = journals.stream().flatMap(one -> one.savedWithoutDirectorySync(nanos).stream())
                .map(CrashPoints::withoutNumbers).distinct().limit(3).toList();
        if (!cutsPower()) {
            notes.add("The store's guarantees do not cover power cuts, so every state keeps all that was written.");
        } else if (!limits.posix() && !saved.isEmpty()) {
            notes.add("No sync of the directory followed the " + String.join(", the ", saved) + ". On ext4 and XFS"
                    + " a later sync saves such changes too; --posix tests without that.");
        }
        return notes;
    }
}
