package io.minos.scenarios.hunt;

import io.minos.checker.verdict.Verdict;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.threads.ProcessorMeter;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.cluster.capacity.FreeProcessors;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.pool.PooledRun;
import io.minos.scenarios.pool.RunOutcome;
import io.minos.scenarios.pool.RunOutcome.Cancellation;
import io.minos.scenarios.pool.RunPool;
import io.minos.scenarios.pool.RunSource;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Performs drawn runs, and shrinks what they find. A run is judged while the next one starts, a run that only waits
 * for its cluster leaves its place to the next one, and shrinking takes the place of one cluster. One thread calls
 * {@link #perform}; any other may call {@link #status} and {@link #stop}.
 */
public final class Hunt implements AutoCloseable {
    /** The seed of the first run, which also measures the store. */
    public static final long PREPARATION_SEED = 0;
    /** More failures in a row than chance explains: the store does not start, or the disk is full. */
    static final int FAILURES_IN_A_ROW_MAX = 3;
    /** A hunt with less time than this would hardly get to use its measurements. */
    private static final Duration MEASURED_FROM = Duration.ofMinutes(1);
    /** Choosing a seed takes time, so without news the hunt decides only at every fourth call of its pool. */
    private static final int LOOKS_PER_TURN = 4;

    /**
     * How a hunt measures and bounds time.
     *
     * @param deadline gives the most that a step may take, from its expected time
     * @param grace how long an interrupted step may take to stop its nodes
     */
    record Timing(LongSupplier nanos, UnaryOperator<Duration> deadline, Duration grace) {
        /** Five of the ten minutes are the overtime that a run may take to inject all its faults. */
        static final Timing REAL = new Timing(
                System::nanoTime, expected -> expected.multipliedBy(2).plusMinutes(10), Duration.ofSeconds(20));
    }

    /** A run that has begun and is not recorded yet. */
    private final class OpenRun implements PooledRun<Path> {
        private final long seed;
        private final Path file;
        private final long startNanos = timing.nanos().getAsLong();
        private Optional<DrawnScenario> scenario = Optional.empty();
        private @Nullable RuntimeException drawFailure;
        private boolean measures;
        /** When it was last seen to send its load. */
        private long loadNanos = startNanos;

        private volatile boolean hasNodes = true;
        private volatile long stoppedNanos;
        /** Whether it still had its nodes when the time was up. */
        private volatile boolean late;

        OpenRun(long seed, Path file) {
            this.seed = seed;
            this.file = file;
        }

        @Override
        public Path perform() throws IOException {
            if (drawFailure != null) throw drawFailure;
            runner.run(file, seed, this::nodesStopped);
            return file;
        }

        private void nodesStopped() {
            if (!hasNodes) return;
            stoppedNanos = timing.nanos().getAsLong();
            late = clock.isTimeUp();
            hasNodes = false;
            hasNews.set(true);
            pool.wake();
        }

        @Override
        public Optional<Duration> timeLimit() {
            return scenario.map(drawn -> limitFor(drawn.scenario().expectedRunTime()));
        }

        @Override
        public boolean isUnwanted() {
            return hasNodes && clock.isOverrun() && !runner.hasHeld();
        }

        @Override
        public void record(RunOutcome<Path> outcome) throws IOException {
            open.remove(this);
            noteEnd(outcome);
            if (hasNodes) late = clock.isTimeUp();
            if (!isStopped() || !outcome.isStuck()) recordRun(this, outcome);
        }
    }

    /** A finding that is being shrunk beside the runs. */
    private final class OpenShrinking implements PooledRun<ShrinkOutput> {
        private final HuntFinding finding;
        private final Duration budget;
        private final Path run;
        private final Path out;

        OpenShrinking(HuntFinding finding, Duration budget) throws IOException {
            this.finding = finding;
            this.budget = budget;
            run = directory.place(finding.firstRun().seed());
            out = directory.beginShrinking(finding);
        }

        @Override
        public ShrinkOutput perform() throws IOException, InterruptedException {
            return runner.shrink(run, finding.symptom(), out, budget);
        }

        @Override
        public Optional<Duration> timeLimit() {
            return Optional.of(limitFor(budget));
        }

        @Override
        public void record(RunOutcome<ShrinkOutput> outcome) throws IOException {
            shrinking = null;
            noteEnd(outcome);
            if (isStopped()) {
                FileTrees.delete(directory.place(finding));
                return;
            }
            addEffort(HuntEffort.ofPhase("shrinking", since(markNanos)));
            ShrinkOutput output = outcome.value().isPresent() ? outcome.value().get() : failed(outcome);
            directory.endShrinking(finding, ShrunkFinding.of(finding, sinceMark(), output, out));
            console.shrunk(output);
            console.update(limits);
        }

        private ShrinkOutput failed(RunOutcome<?> outcome) throws IOException {
            return new ShrinkOutput(
                    "It could not be shrunk: " + outcome.failure().orElseThrow().getMessage(),
                    Map.of("failure", writeFailure(outcome, out)));
        }
    }

    private final HuntDirectory directory;
    private final RunPool pool;
    /** Is set whenever a run begins, stops its nodes or ends. */
    private final AtomicBoolean hasNews = new AtomicBoolean(true);

    private final HuntRunner runner;
    private final HuntConsole console;
    private final Timing timing;
    private final Baseline baseline;
    private final ProcessorMeter processors = new ProcessorMeter();
    private volatile HuntLimits limits;
    private volatile HuntClock clock;
    private volatile boolean stopped;
    private volatile List<String> findings = List.of();
    private final SeedOrder order;
    private final List<OpenRun> open = new ArrayList<>();
    private int failuresInARow;
    /** Whether a run could not be stopped, and may still have its nodes. */
    private boolean hasStuckRun;

    private volatile boolean foundNew;
    private @Nullable OpenShrinking shrinking;
    private long markNanos;
    /** Until when the effort has the time with and without load. */
    private long lookedNanos;

    Hunt(HuntDirectory directory, HuntRunner runner, HuntLimits limits, Consumer<String> console, Timing timing) {
        this.directory = directory;
        this.runner = runner;
        this.limits = limits;
        this.console = new HuntConsole(directory, console);
        this.timing = timing;
        pool = new RunPool("hunt-run", timing.grace());
        HuntState hunt = directory.state();
        baseline = hunt.triage().baseline();
        order = new SeedOrder(hunt, runner, timing.nanos());
        markNanos = timing.nanos().getAsLong();
        lookedNanos = markNanos;
        clock = new HuntClock(timing.nanos(), hunt.spent(), limits.time());
        this.console.update(limits);
    }

    /**
     * Opens a new hunt, or the one that stopped in this directory.
     *
     * @param seed the first seed; if it is empty, the directory's own or else one from {@code freshSeed}
     * @param baseline also applies to the runs that have ended already
     * @param console takes lines that may hold a store's text
     */
    public static Hunt open(
            Path directory,
            HuntSubject subject,
            Shard shard,
            OptionalLong seed,
            LongSupplier freshSeed,
            HuntRunner runner,
            HuntLimits limits,
            Baseline baseline,
            Consumer<String> console)
            throws IOException {
        CampaignState planned = CampaignState.ofHunt(subject.sha256(), shard);
        return new Hunt(
                HuntDirectory.open(directory, subject, planned, seed, freshSeed, baseline),
                runner,
                limits,
                console,
                Timing.REAL);
    }

    /** Moves a hunt that this subject cannot resume out of the way, and returns a sentence if there was one. */
    public static Optional<String> makeRoom(Path directory, HuntSubject subject, Path aside) {
        Optional<String> closed = HuntDirectory.whyClosed(directory, subject);
        closed.ifPresent(why -> CampaignDirectory.move(directory, aside));
        return closed.map(why -> "The hunt in " + directory + " " + why + ", so it was moved to " + aside + ".");
    }

    /** Returns whether the directory has a hunt of another subject. */
    public static boolean isOfOther(Path directory, HuntSubject subject) {
        return Files.exists(directory.resolve(HuntJson.FILE))
                && !HuntJson.origin(directory).subject().isSameAs(subject);
    }

    /** Lets the time limit count from now. Call it before {@link #perform}, on the same thread. */
    public void extend() {
        limits = limits.longerBy(directory.state().spent());
        clock = new HuntClock(timing.nanos(), clock.spent(), limits.time());
        console.update(limits);
    }

    /**
     * Gives the reports what they need to suggest commands. Call it before {@link #perform}, on the same thread.
     *
     * @param command resumes this hunt, given a time limit; empty if there is none
     * @param classPath the value of {@code --classpath} that the store needs; empty if it needs none
     */
    public void offer(String command, String classPath) throws IOException {
        directory.offer(command, classPath);
    }

    /** Counts the time that it took to open the hunt. Call it before {@link #perform}, on the same thread. */
    public void countStartUp(Duration took) {
        markNanos -= took.toNanos();
        lookedNanos -= took.toNanos();
        clock = new HuntClock(timing.nanos(), clock.spent().plus(took), limits.time());
    }

    /** Returns whether the runs under way have to end their loads. Any thread may ask. */
    public boolean isTimeUp() {
        return clock.isTimeUp();
    }

    /** Returns whether a run that had ended when the latest one began has this as a new finding. Any thread may ask. */
    public boolean hasFinding(String id) {
        return findings.contains(id);
    }

    /** Returns whether there is time for a first run, and no earlier one has left a finding in its place. */
    public boolean mayMeasure() {
        return clock.hasLeft(MEASURED_FROM) && !hasFindingOrSuspicion(PREPARATION_SEED);
    }

    private boolean hasFindingOrSuspicion(long seed) {
        return directory
                .judgement(seed)
                .filter(judged -> judged.verdict() == Verdict.INVALID
                        || !judged.toConfirm().isEmpty())
                .isPresent();
    }

    private void addEffort(HuntEffort phases) {
        directory.addEffort(phases.plus(HuntEffort.ofProcessors(processors.take())));
    }

    /** Returns the seeds of a shard. Those of different shards are disjoint, whichever first seed each has. */
    public static LongStream seeds(long first, Shard shard) {
        return LongStream.iterate(
                first + Math.floorMod(shard.index() - first, shard.count()), seed -> seed + shard.count());
    }

    /** Returns one line with the runs an hour, the coverage and the findings. */
    public String status() {
        return HuntText.time(clock.spent()) + console.status();
    }

    /** Says what the hunt is doing. Any thread may ask. */
    public String activity() {
        return console.activity();
    }

    /** Returns the line of progress for a terminal. Any thread may ask. */
    public String briefStatus() {
        return console.activity()
                + console.counts()
                + limits.time()
                        .filter(any -> !(foundNew && limits.failFast()))
                        .map(limit -> limit.minus(clock.spent()))
                        .map(left -> left.isNegative() ? ", ending" : ", " + HuntText.time(left) + " left")
                        .orElse("");
    }

    /** Shows only findings and the verdict, and on this screen. Call it before {@link #perform}, on the same thread. */
    public void beBrief(Consumer<Consumer<Brief>> terminal) {
        console.beBrief(terminal);
    }

    private void describeActivity() {
        List<String> doing = new ArrayList<>();
        if (shrinking != null) {
            doing.add("shrinking for up to " + HuntText.time(shrinking.budget));
        }
        if (!open.isEmpty()) {
            doing.add(open.stream()
                    .map(run -> run.scenario.flatMap(DrawnScenario::profile).orElse("a scenario"))
                    .distinct()
                    .collect(Collectors.joining(" and ", "trying ", "")));
        }
        console.setActivity(doing);
    }

    private DrawnScenario stored(long seed, Optional<String> profile) throws IOException {
        Path file = directory.place(seed).resolve(HuntDirectory.SCENARIO);
        return new DrawnScenario(Files.readString(file), ScenarioFile.read(file), profile);
    }

    /**
     * Hunts until a limit is reached. Returns the closing lines and the exit code.
     *
     * @param jobs how many clusters run at once; if they are several, those that are stuck do not count
     */
    public HuntResult perform(int jobs) throws IOException, InterruptedException {
        if (jobs < 1) {
            throw new IllegalArgumentException("jobs must be positive: " + jobs);
        }
        return perform(OptionalInt.of(jobs), FreeProcessors.ofThisMachine(0, console::say));
    }

    /** Does the same with as many clusters as the free processors and the memory allow. */
    public HuntResult performOnFreeProcessors() throws IOException, InterruptedException {
        return perform(OptionalInt.empty(), FreeProcessors.ofThisMachine(0, console::say));
    }

    HuntResult perform(OptionalInt jobs, FreeProcessors machine) throws IOException, InterruptedException {
        var admission = new HuntAdmission(jobs, machine, runner);
        return perform(running -> admission.allows(running, waited()));
    }

    /** Returns how long each run with nodes has only waited. An only run that is overdue may hang without saying so. */
    private List<Duration> waited() {
        List<OpenRun> running = open.stream().filter(run -> run.hasNodes).toList();
        return running.stream()
                .map(run ->
                        running.size() == 1 && isOverdue(run) ? HuntAdmission.STUCK_FROM : runner.waitingTime(run.seed))
                .toList();
    }

    private int waitingRuns() {
        return HuntAdmission.atLeast(HuntAdmission.WAITS_FROM, waited()).size();
    }

    private boolean isOverdue(OpenRun run) {
        return run.scenario
                .map(DrawnScenario::scenario)
                .filter(planned -> since(run.startNanos).compareTo(planned.expectedRunTime()) > 0)
                .isPresent();
    }

    /** @param jobs says whether a cluster may start beside so many others */
    private HuntResult perform(IntPredicate jobs) throws IOException, InterruptedException {
        try (var grace = GracePeriod.open()) {
            directory.markRunning(!stopped);
            for (long seed : directory.unrecorded()) {
                // The machine's speed may have changed, so only the profile is drawn again.
                directory.end(
                        seed,
                        Optional.of(stored(seed, runner.draw(seed).profile())),
                        Duration.ZERO,
                        limits.keepHistories());
            }
            console.begin();
            console.update(limits);
            directory.replaceEffort(directory.state().effort().plus(HuntEffort.outsideRuns(sinceMark())));
            pool.drain(new Source(jobs));
            directory.markRunning(false);
            return close(whyOver().orElse("The hunt has done its runs."));
        } catch (IOException | InterruptedException | RuntimeException e) {
            stopped = true;
            try {
                directory.markRunning(false);
            } catch (IOException | UncheckedIOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            if (e instanceof InterruptedException || !directory.hasNewViolation()) throw e;
            return close("The hunt ended early, since Minos failed: " + e.getMessage() + ".");
        }
    }

    private HuntResult close(String why) {
        console.close(why);
        return HuntResult.of(directory.state());
    }

    private boolean isStopped() {
        return stopped || GracePeriod.hasBegun();
    }

    /** Decides what begins next: the first run, a shrinking, or a drawn run. */
    private final class Source implements RunSource {
        private final IntPredicate jobs;
        private final Set<Long> tried = new HashSet<>();
        private int looks;
        private int waiting;

        Source(IntPredicate jobs) {
            this.jobs = jobs;
        }

        @Override
        public boolean isOver() {
            return isStopped();
        }

        /** Processors may also become free without any news, and a run may begin to wait. */
        @Override
        public Optional<PooledRun<?>> next(int running) throws IOException {
            lookAtLoad();
            if (!hasNews.getAndSet(false) && ++looks < LOOKS_PER_TURN && waitingRuns() <= waiting) {
                return Optional.empty();
            }
            Optional<PooledRun<?>> next = choose();
            if (next.isPresent()) hasNews.set(true);
            if (next.isPresent() || running > 0) describeActivity();
            looks = 0;
            waiting = waitingRuns();
            return next;
        }

        private Optional<PooledRun<?>> choose() throws IOException {
            boolean isMeasuring = runner.isMeasuring();
            if (isMeasuring && whyOver().isEmpty() && tried.add(PREPARATION_SEED)) {
                OpenRun first = begin(PREPARATION_SEED);
                first.measures = true;
                return Optional.of(first);
            } else if (isMeasuring && open.stream().anyMatch(run -> run.measures)) {
                return Optional.empty();
            }
            Optional<Duration> budget = shrinkBudget();
            if (budget.isPresent()) {
                return jobs.test(open.size()) ? Optional.of(shrink(budget.get())) : Optional.empty();
            }
            OptionalLong seed = nextSeed(tried);
            // The run that has made room may have used up the time, so that is asked again.
            if (whyOver().isPresent()
                    || seed.isEmpty()
                    || !hasRoom(jobs)
                    || whyOver().isPresent()) {
                return Optional.empty();
            }
            tried.add(seed.getAsLong());
            return Optional.of(begin(seed.getAsLong()));
        }
    }

    /**
     * Each job has one cluster and at most one more run that is being judged, which bounds the memory. With
     * {@code --fail-fast} a job waits for the verdict, or the hunt would end a whole run later.
     */
    private boolean hasRoom(IntPredicate jobs) {
        int clusters = (int)
                open.stream().filter(run -> run.hasNodes || limits.failFast()).count();
        return jobs.test(Math.max(clusters, open.size() / 2) + (shrinking == null ? 0 : 1));
    }

    private void lookAtLoad() {
        long millis = since(lookedNanos).toMillis();
        lookedNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        List<OpenRun> loaded = open.stream()
                .filter(run -> run.hasNodes && runner.isUnderLoad(run.seed))
                .toList();
        loaded.forEach(run -> run.loadNanos = lookedNanos);
        directory.addEffort(HuntEffort.ofLoad(!loaded.isEmpty(), millis));
    }

    private Optional<String> whyOver() {
        if (isStopped()) {
            return Optional.of("The hunt was interrupted.");
        } else if (hasStuckRun) {
            return Optional.of("The hunt ended early, since a run that hung could not be stopped.");
        } else if (failuresInARow >= FAILURES_IN_A_ROW_MAX) {
            return Optional.of("The hunt ended early, since Minos failed in " + failuresInARow + " runs in a row.");
        } else if (runner.hasHeld()) {
            return Optional.of("The hunt ended after its hold.");
        } else if (foundNew && limits.failFast()) {
            return Optional.of("--fail-fast ended the hunt at a new finding.");
        }
        return clock.isTimeUp() ? Optional.of("The time is up.") : Optional.empty();
    }

    /** As in a campaign, a run that an earlier process left without a judgement is done again first. */
    private OptionalLong nextSeed(Set<Long> tried) {
        HuntState hunt = directory.state();
        OptionalLong again = hunt.runs().stream()
                .filter(run -> run.ending() == Ending.MISSING || run.ending() == Ending.FAILED)
                .mapToLong(HuntedRun::seed)
                .filter(seed -> !tried.contains(seed) && directory.isLeft(seed))
                .findFirst();
        if (again.isPresent() || hunt.runs().size() >= limits.runs()) {
            return again;
        }
        Set<Long> used = new HashSet<>(hunt.runs().stream().map(HuntedRun::seed).toList());
        return limits.runs() == Suite.RUNS_MAX
                ? OptionalLong.of(order.next(hunt, used))
                : seeds(hunt.firstSeed(), hunt.campaign().shard())
                        .filter(seed -> !used.contains(seed))
                        .findFirst();
    }

    private OpenRun begin(long seed) throws IOException {
        var run = new OpenRun(seed, directory.begin(seed).resolve(HuntDirectory.SCENARIO));
        open.add(run);
        order.began(seed);
        findings =
                directory.state().triage().fresh().stream().map(Triage.Item::id).toList();
        try {
            run.scenario = Optional.of(runner.draw(seed));
            directory.writeScenario(seed, run.scenario.get());
        } catch (RuntimeException e) {
            run.drawFailure = e;
        }
        return run;
    }

    private Duration limitFor(Duration expected) {
        return timing.deadline().apply(expected).plus(runner.holdTime());
    }

    private void noteEnd(RunOutcome<?> outcome) {
        hasNews.set(true);
        hasStuckRun |= outcome.isStuck();
        if (outcome.cancellation().endsPool()) stopped = true;
    }

    /** What a run wrote about its own failure stays, unless it only reacted to its time limit. */
    private static Path writeFailure(RunOutcome<?> outcome, Path place) throws IOException {
        Path file = place.resolve(CampaignDirectory.FAILURE);
        if (outcome.cancellation() == Cancellation.HUNG || !Files.exists(file)) {
            Reports.replace(file, Artifacts.trace(outcome.failure().orElseThrow()));
        }
        return file;
    }

    /** A run that is cancelled judges what it has recorded, and ends with an exception unless that is a violation. */
    private void recordRun(OpenRun run, RunOutcome<?> outcome) throws IOException {
        measure(run);
        boolean isCut = outcome.cancellation() == Cancellation.UNWANTED;
        directory.concludeAbandoned(run.seed);
        if (isStopped()
                && directory
                        .judgement(run.seed)
                        .filter(judged -> !CampaignDirectory.isToRepeat(judged, baseline))
                        .isEmpty()) {
            return; // It stays missing, so that the hunt's files show no pass, and is done again.
        } else if (run.measures && limits.runs() < Suite.RUNS_MAX && !hasFindingOrSuspicion(run.seed)) {
            drop(run); // It is none of the runs that were asked for.
            return;
        } else if (outcome.failure().isPresent() && !isCut && !isStopped()) {
            writeFailure(outcome, directory.place(run.seed));
        } else if (run.late
                && directory
                        .judgement(run.seed)
                        .map(judged -> !judged.failed()
                                && judged.toConfirm().isEmpty()
                                && baseline.verdict(judged) == Verdict.UNKNOWN)
                        .orElse(isCut)) {
            drop(run);
            console.say("The time ran out before seed " + run.seed + " had a verdict, so it does not count.");
            return;
        }
        HuntedRun recorded = directory.end(run.seed, run.scenario, sinceMark(), limits.keepHistories());
        HuntState after = directory.state();
        console.ended(recorded, since(run.startNanos));
        console.update(limits);
        failuresInARow = recorded.ending() == Ending.FAILED ? failuresInARow + 1 : 0;
        boolean isNew = !HuntText.newFindings(recorded, after).isEmpty();
        order.ended(run.seed, isNew);
        foundNew |= isNew;
    }

    private void drop(OpenRun run) throws IOException {
        order.ended(run.seed, false);
        directory.drop(run.seed, sinceMark());
    }

    private void measure(OpenRun run) {
        Duration judging = run.hasNodes ? Duration.ZERO : since(run.stoppedNanos);
        clock.judged(judging);
        if (!run.hasNodes) clock.stopped(Duration.ofNanos(run.stoppedNanos - run.loadNanos));
        boolean sweeps =
                run.scenario.filter(drawn -> !drawn.scenario().sweep().isZero()).isPresent();
        addEffort(HuntEffort.ofPhase("judging", judging)
                .plus(HuntEffort.ofRun(
                        directory.place(run.seed).resolve(Reports.HISTORY),
                        since(run.startNanos).minus(judging),
                        sweeps ? "sweep" : "other")));
    }

    /** Returns the time for the next finding; empty if none is to be shrunk now. */
    private Optional<Duration> shrinkBudget() {
        HuntState hunt = directory.state();
        return limits.shrinkBudget(hunt)
                .filter(budget ->
                        shrinking == null && !hasStuckRun && !hunt.unshrunk().isEmpty());
    }

    private OpenShrinking shrink(Duration budget) throws IOException {
        HuntFinding finding = directory.state().unshrunk().getFirst();
        console.shrinking(finding, budget);
        shrinking = new OpenShrinking(finding, budget);
        return shrinking;
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(timing.nanos().getAsLong() - nanos);
    }

    /** Returns the time since the last step ended, so that all of the hunt's time is some step's. */
    private Duration sinceMark() {
        if (shrinking != null) return Duration.ZERO; // The shrinking has a budget, so it gets the time that it shares.
        long before = markNanos;
        markNanos = timing.nanos().getAsLong();
        return Duration.ofNanos(markNanos - before);
    }

    /** Asks the hunt to end as it does after a signal. Any thread may call it. */
    public void stop() {
        stopped = true;
        pool.wake();
    }

    @Override
    public void close() {
        processors.close();
        directory.close();
    }
}
