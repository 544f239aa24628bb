package io.minos.scenarios.hunt;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.internal.threads.ProcessorMeter;
import io.minos.reports.Reports;
import io.minos.reports.internal.finding.Baseline;
import io.minos.reports.internal.finding.Triage;
import io.minos.scenarios.cluster.internal.FreeProcessors;
import io.minos.scenarios.draw.DrawnScenario;
import io.minos.scenarios.logs.internal.Brief;
import io.minos.scenarios.process.internal.GracePeriod;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.CampaignState;
import io.minos.scenarios.suite.Ending;
import io.minos.scenarios.suite.Shard;
import io.minos.scenarios.suite.Suite;
import io.minos.scenarios.suite.internal.UntestedFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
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
    /** The pause in which a calm compares the nodes is mostly shorter. */
    private static final Duration WAITS_FROM = Duration.ofMillis(500);
    /** Elections and restarts are over by then, also on a busy machine. */
    private static final Duration STUCK_FROM = Duration.ofSeconds(15);
    private static final long LOOK_MILLIS = 100;
    private static final int LOOKS_PER_TURN = 10;

    /**
     * How a hunt measures and bounds time.
     *
     * @param deadline gives the most that a step may take, from its expected time
     * @param grace how long an interrupted step may take to stop its nodes
     */
    record Timing(LongSupplier nanos, UnaryOperator<Duration> deadline, Duration grace) {
        /** Five of the ten minutes are the overtime that a run may take to inject all its faults. */
        static final Timing REAL = new Timing(System::nanoTime,
                expected -> expected.multipliedBy(2).plusMinutes(10), Duration.ofSeconds(20));
    }

    /** A run that has begun and is not recorded yet. */
    private static final class OpenRun {
        private final long seed;
        private final long startNanos;
        private Optional<DrawnScenario> scenario = Optional.empty();
        private Optional<DeadlineThread<?>> step = Optional.empty();
        private boolean measures;
        private volatile boolean hasNodes = true;
        private volatile long stoppedNanos;
        /** Whether it still had its nodes when the time was up. */
        private volatile boolean late;
        private volatile boolean cut;
        private volatile @Nullable Throwable failure;
        private volatile boolean ended;

        OpenRun(long seed, long startNanos) {
            this.seed = seed;
            this.startNanos = startNanos;
        }
    }

    private final HuntDirectory directory;
    /** Gets a permit whenever an open run changes, or the hunt is stopped. */
    private final Semaphore news = new Semaphore(0);
    private final HuntRunner runner;
    private final Consumer<String> console;
    private final Timing timing;
    /** Guards the directory and the fields below. {@link #perform} holds it except while it waits for a step. */
    private final ReentrantLock lock = new ReentrantLock();
    private final Baseline baseline;
    private final ProcessorMeter processors = new ProcessorMeter();
    private volatile HuntLimits limits;
    private volatile HuntClock clock;
    private volatile boolean stopped;
    private volatile String status;
    private volatile String counts = "";
    private String shrinkingActivity = "";
    private volatile String activity = "preparing";
    /** Takes the place of the console for runs and the closing lines; null if the output has every line. */
    private @Nullable Consumer<Consumer<Brief>> screen;
    private volatile List<String> findings = List.of();
    private final HuntSteps steps;
    private final SeedOrder order;
    private final List<OpenRun> open = new ArrayList<>();
    private int failuresInARow;
    private volatile boolean foundNew;
    private @Nullable OpenShrinking shrinking;
    private long markNanos;
    /** Until when the effort has the time with and without load. */
    private long lookedNanos;

    Hunt(HuntDirectory directory, HuntRunner runner, HuntLimits limits, Consumer<String> console, Timing timing) {
        this.directory = directory;
        this.runner = runner;
        this.limits = limits;
        this.console = console;
        this.timing = timing;
        steps = new HuntSteps(new Timing(timing.nanos(),
                expected -> timing.deadline().apply(expected).plus(runner.holdTime()), timing.grace()));
        HuntState hunt = directory.state();
        baseline = hunt.triage().baseline();
        order = new SeedOrder(hunt, runner, timing.nanos());
        markNanos = timing.nanos().getAsLong();
        lookedNanos = markNanos;
        clock = new HuntClock(timing.nanos(), hunt.spent(), limits.time());
        status = HuntText.status(hunt, limits);
    }

    /**
     * Opens a new hunt, or the one that stopped in this directory.
     *
     * @param seed the first seed; if it is empty, the directory's own or else one from {@code freshSeed}
     * @param baseline also applies to the runs that have ended already
     * @param console takes lines that may hold a store's text
     */
    public static Hunt open(Path directory, HuntSubject subject, Shard shard, OptionalLong seed, LongSupplier freshSeed,
            HuntRunner runner, HuntLimits limits, Baseline baseline, Consumer<String> console) throws IOException {
        CampaignState planned = CampaignState.ofHunt(subject.sha256(), shard);
        return new Hunt(HuntDirectory.open(directory, subject, planned, seed, freshSeed, baseline), runner, limits,
                console, Timing.REAL);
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
        status = HuntText.status(directory.state(), limits);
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
        return directory.judgement(seed)
                .filter(judged -> judged.verdict() == Verdict.INVALID || !judged.toConfirm().isEmpty()).isPresent();
    }

    private void addEffort(HuntEffort phases) {
        directory.addEffort(phases.plus(HuntEffort.ofProcessors(processors.take())));
    }

    /** Returns the seeds of a shard. Those of different shards are disjoint, whichever first seed each has. */
    public static LongStream seeds(long first, Shard shard) {
        return LongStream.iterate(first + Math.floorMod(shard.index() - first, shard.count()),
                seed -> seed + shard.count());
    }

    /** Returns one line with the runs an hour, the coverage and the findings. */
    public String status() {
        return HuntText.time(clock.spent()) + status;
    }

    /** Says what the hunt is doing. Any thread may ask. */
    public String activity() {
        return activity;
    }

    /** Returns the line of progress for a terminal. Any thread may ask. */
    public String briefStatus() {
        return activity + counts + limits.time().filter(any -> !(foundNew && limits.failFast()))
                .map(limit -> limit.minus(clock.spent()))
                .map(left -> left.isNegative() ? ", ending" : ", " + HuntText.time(left) + " left").orElse("");
    }

    /** Shows only findings and the verdict, and on this screen. Call it before {@link #perform}, on the same thread. */
    public void beBrief(Consumer<Consumer<Brief>> terminal) {
        screen = terminal;
    }

    private void tell(List<String> lines, Consumer<Brief> briefly) {
        if (screen == null) {
            lines.forEach(console);
        } else {
            screen.accept(briefly);
        }
    }

    private void tell(HuntedRun run, Duration took) {
        HuntState after = directory.state();
        Optional<Judgement> withNews = HuntText.newFindings(run, after).isEmpty() ? Optional.empty()
                : directory.judgement(run.seed());
        tell(HuntText.ofRun(run, withNews, took, after, directory.path()),
                brief -> BriefHunt.ofRun(brief, run, directory.judgement(run.seed()), after, directory.path()));
    }

    private void describeActivity() {
        List<String> doing = new ArrayList<>();
        if (shrinking != null) {
            doing.add(shrinkingActivity);
        }
        if (!open.isEmpty()) {
            doing.add(open.stream().map(run -> run.scenario.flatMap(DrawnScenario::profile).orElse("a scenario"))
                    .distinct().collect(Collectors.joining(" and ", "trying ", "")));
        }
        activity = String.join(", ", doing);
        counts = HuntText.counts(directory.state());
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
        return perform(OptionalInt.of(jobs), FreeProcessors.ofThisMachine(0, console));
    }

    /** Does the same with as many clusters as the free processors and the memory allow. */
    public HuntResult performOnFreeProcessors() throws IOException, InterruptedException {
        return perform(OptionalInt.empty(), FreeProcessors.ofThisMachine(0, console));
    }

    HuntResult perform(OptionalInt jobs, FreeProcessors machine) throws IOException, InterruptedException {
        return perform(running -> allows(running, jobs, machine));
    }

    /** Returns whether a cluster may start beside so many others. */
    private boolean allows(int running, OptionalInt jobs, FreeProcessors machine) {
        if (jobs.isPresent() && (running < jobs.getAsInt() || jobs.getAsInt() == 1)) return running < jobs.getAsInt();
        if (jobs.isEmpty() && !runner.mayShareMachine()) return running == 0;
        // A number that the user has given is exceeded only for a stuck cluster.
        List<Duration> waits = waits(jobs.isPresent() ? STUCK_FROM : WAITS_FROM);
        if (!waits.isEmpty() && running - waits.size() < jobs.orElse(1)) {
            return machine.allowsReplacement(running, waits.size(), Collections.min(waits).compareTo(STUCK_FROM) >= 0);
        }
        return jobs.isEmpty() && machine.allows(running, waits.size());
    }

    /** Returns the times of the runs that only wait. An only run that is overdue may hang without saying so. */
    private List<Duration> waits(Duration from) {
        List<OpenRun> running = open.stream().filter(run -> run.hasNodes && !run.ended).toList();
        return running.stream().map(run -> running.size() == 1 && isOverdue(run) ? STUCK_FROM : runner.waitingTime(run.seed))
                .filter(waited -> waited.compareTo(from) >= 0).toList();
    }

    private boolean isOverdue(OpenRun run) {
        return run.scenario.map(DrawnScenario::scenario)
                .filter(planned -> since(run.startNanos).compareTo(planned.expectedRunTime()) > 0).isPresent();
    }

    /** @param jobs says whether a cluster may start beside so many others */
    private HuntResult perform(IntPredicate jobs) throws IOException, InterruptedException {
        lock.lock();
        try (var grace = GracePeriod.open(news::release)) {
            directory.markRunning(!stopped);
            for (long seed : directory.unrecorded()) {
                // The machine's speed may have changed, so only the profile is drawn again.
                directory.end(seed, Optional.of(stored(seed, runner.draw(seed).profile())), Duration.ZERO,
                        limits.keepHistories());
            }
            console.accept(HuntText.opening(directory.state(), directory.path()));
            UntestedFaults.onThisMachine(directory.state().subject().machineLacks()).forEach(console);
            status = HuntText.status(directory.state(), limits);
            directory.replaceEffort(directory.state().effort().plus(HuntEffort.outsideRuns(sinceMark())));
            String why = hunt(jobs);
            if (isStopped()) endSteps();
            directory.markRunning(false);
            return close(why);
        } catch (IOException | InterruptedException | RuntimeException e) {
            stopped = true;
            try {
                endSteps(); // No cluster may outlive the hunt.
                directory.markRunning(false);
            } catch (IOException | UncheckedIOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            if (e instanceof InterruptedException || !directory.hasNewViolation()) throw e;
            return close("The hunt ended early, since Minos failed: " + e.getMessage() + ".");
        } finally {
            lock.unlock();
        }
    }

    private HuntResult close(String why) {
        tell(List.of(), brief -> BriefHunt.closing(brief, directory.lead(), why));
        return HuntResult.of(directory.lead(), why);
    }

    private boolean isStopped() {
        return stopped || GracePeriod.hasBegun();
    }

    /** Interrupts the steps under way. A run judges what it has recorded, and counts if that shows a violation. */
    private void endSteps() throws IOException, InterruptedException {
        steps.stopAll();
        while (open.stream().anyMatch(run -> !run.ended && run.step.filter(DeadlineThread::isDone).isPresent())) {
            news.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (shrinking != null) shrinking.discard();
        shrinking = null;
        recordEndedRuns();
    }

    /** Returns why the hunt ended. */
    private String hunt(IntPredicate jobs) throws IOException, InterruptedException {
        Set<Long> tried = new HashSet<>();
        while (!isStopped()) {
            recordEndedRuns();
            recordShrinking();
            Optional<String> over = whyOver();
            lookAtLoad();
            if (runner.isMeasuring() && awaitsMeasurements(tried, over.isEmpty())) continue;
            OptionalLong seed = nextSeed(tried);
            Optional<Duration> budget = shrinkBudget();
            if (budget.isPresent() && jobs.test(open.size())) {
                shrink(directory.state().unshrunk().get(0), budget.get());
            } else if (over.isEmpty() && seed.isPresent() && budget.isEmpty() && hasRoom(jobs)) {
                if (whyOver().isPresent()) continue; // The run that made room may have used up the time since.
                tried.add(seed.getAsLong());
                begin(seed.getAsLong());
            } else if (open.isEmpty() && shrinking == null) {
                return over.orElse("The hunt has done its runs.");
            } else {
                describeActivity();
                awaitNews();
            }
        }
        return whyOver().orElseThrow();
    }

    /** Begins the first run or waits for it. Returns false if it has ended, or will never begin. */
    private boolean awaitsMeasurements(Set<Long> tried, boolean mayBegin) throws IOException, InterruptedException {
        if (mayBegin && tried.add(PREPARATION_SEED)) {
            begin(PREPARATION_SEED);
            open.get(0).measures = true;
        }
        if (open.stream().noneMatch(run -> run.measures)) return false;
        describeActivity();
        awaitNews();
        return true;
    }

    /**
     * Each job has one cluster and at most one more run that is being judged, which bounds the memory. With
     * {@code --fail-fast} a job waits for the verdict, or the hunt would end a whole run later.
     */
    private boolean hasRoom(IntPredicate jobs) {
        int clusters = (int) open.stream().filter(run -> run.hasNodes || limits.failFast()).count();
        return jobs.test(Math.max(clusters, open.size() / 2) + (shrinking == null ? 0 : 1));
    }

    /** Processors may also become free without any news, and a run may begin to wait. */
    private void awaitNews() throws InterruptedException {
        int waiting = waits(WAITS_FROM).size();
        for (int look = 0; look < LOOKS_PER_TURN && waits(WAITS_FROM).size() <= waiting; look++) {
            boolean hasNews;
            lock.unlock();
            try {
                hasNews = news.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } finally {
                lock.lock();
            }
            lookAtLoad();
            if (hasNews) break;
        }
        news.drainPermits();
    }

    private void lookAtLoad() {
        long millis = since(lookedNanos).toMillis();
        lookedNanos += TimeUnit.MILLISECONDS.toNanos(millis);
        directory.addEffort(HuntEffort.ofLoad(
                open.stream().anyMatch(run -> run.hasNodes && !run.ended && runner.isUnderLoad(run.seed)), millis));
    }

    private Optional<String> whyOver() {
        if (isStopped()) {
            return Optional.of("The hunt was interrupted.");
        } else if (steps.areStuck()) {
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
                .mapToLong(HuntedRun::seed).filter(seed -> !tried.contains(seed) && directory.isLeft(seed)).findFirst();
        if (again.isPresent() || hunt.runs().size() >= limits.runs()) {
            return again;
        }
        Set<Long> used = new HashSet<>(hunt.runs().stream().map(HuntedRun::seed).toList());
        return limits.runs() == Suite.RUNS_MAX ? OptionalLong.of(order.next(hunt, used))
                : seeds(hunt.firstSeed(), hunt.campaign().shard()).filter(seed -> !used.contains(seed)).findFirst();
    }

    private void begin(long seed) throws IOException {
        Path file = directory.begin(seed).resolve(HuntDirectory.SCENARIO);
        var run = new OpenRun(seed, timing.nanos().getAsLong());
        open.add(run);
        order.began(seed);
        findings = directory.state().triage().fresh().stream().map(Triage.Item::id).toList();
        try {
            DrawnScenario drawn = runner.draw(seed);
            run.scenario = Optional.of(drawn);
            directory.writeScenario(seed, drawn);
            DeadlineThread<Path> step = steps.start("hunt-run", () -> {
                runner.run(file, seed, () -> nodesStopped(run));
                return file;
            });
            run.step = Optional.of(step);
            Daemons.start("hunt-deadline", () -> supervise(run, step, drawn.scenario()));
        } catch (RuntimeException e) {
            run.failure = e;
            run.ended = true;
        }
    }

    private void nodesStopped(OpenRun run) {
        if (run.hasNodes) {
            run.stoppedNanos = timing.nanos().getAsLong();
            run.late = clock.isTimeUp();
            run.hasNodes = false;
            news.release();
        }
    }

    /** Follows a run for as long as it has nodes, and interrupts it if it overruns the time limit. */
    private void cutOffAtLimit(OpenRun run, DeadlineThread<?> step, Scenario scenario) throws InterruptedException {
        Duration deadline = timing.deadline().apply(scenario.expectedRunTime());
        while (!run.cut && !step.awaitBriefly() && step.age().compareTo(deadline) < 0) {
            if (run.hasNodes && clock.isOverrun() && !runner.hasHeld()) {
                run.cut = true;
                step.interrupt();
            }
        }
    }

    private void supervise(OpenRun run, DeadlineThread<?> step, Scenario scenario) {
        try {
            cutOffAtLimit(run, step, scenario);
            steps.await(step, scenario.expectedRunTime());
        } catch (ExecutionException | InterruptedException e) {
            // A run that is interrupted ends with an exception, unless it has a violation.
            if (!step.isDone() || !(run.cut || isStopped())) run.failure = Objects.requireNonNullElse(e.getCause(), e);
        } finally {
            if (run.hasNodes) {
                run.late = clock.isTimeUp();
            }
            run.ended = true;
            news.release();
        }
    }

    private void recordEndedRuns() throws IOException {
        for (OpenRun run : open.stream().filter(each -> each.ended).toList()) {
            open.remove(run);
            measure(run);
            Throwable failure = run.failure;
            directory.concludeAbandoned(run.seed);
            if (isStopped() && directory.judgement(run.seed)
                    .filter(judged -> !CampaignDirectory.isToRepeat(judged, baseline)).isEmpty()) {
                continue; // It stays missing, so that the hunt's files show no pass, and is done again.
            } else if (run.measures && limits.runs() < Suite.RUNS_MAX && !hasFindingOrSuspicion(run.seed)) {
                order.ended(run.seed, false); // It is none of the runs that were asked for.
                directory.drop(run.seed, sinceMark());
                continue;
            } else if (failure != null) {
                HuntSteps.writeFailure(failure, directory.place(run.seed));
            } else if (run.late && directory.judgement(run.seed)
                    .map(judged -> !judged.failed() && judged.toConfirm().isEmpty()
                            && baseline.verdict(judged) == Verdict.UNKNOWN).orElse(run.cut)) {
                order.ended(run.seed, false);
                directory.drop(run.seed, sinceMark());
                console.accept("The time ran out before seed " + run.seed + " had a verdict, so it does not count.");
                continue;
            }
            HuntedRun recorded = directory.end(run.seed, run.scenario, sinceMark(), limits.keepHistories());
            HuntState after = directory.state();
            tell(recorded, since(run.startNanos));
            status = HuntText.status(after, limits);
            failuresInARow = recorded.ending() == Ending.FAILED ? failuresInARow + 1 : 0;
            boolean isNew = !HuntText.newFindings(recorded, after).isEmpty();
            order.ended(run.seed, isNew);
            foundNew |= isNew;
        }
    }

    private void measure(OpenRun run) {
        Duration judging = run.hasNodes ? Duration.ZERO : since(run.stoppedNanos);
        clock.judged(judging);
        boolean sweeps = run.scenario.filter(drawn -> !drawn.scenario().sweep().isZero()).isPresent();
        addEffort(HuntEffort.ofPhase("judging", judging).plus(HuntEffort.ofRun(
                directory.place(run.seed).resolve(Reports.HISTORY), since(run.startNanos).minus(judging),
                sweeps ? "sweep" : "other")));
    }

    /** Returns the time for the next finding; empty if none is to be shrunk now. */
    private Optional<Duration> shrinkBudget() {
        HuntState hunt = directory.state();
        return limits.shrinkBudget(hunt).filter(budget -> shrinking == null && !steps.areStuck() && !hunt.unshrunk().isEmpty());
    }

    private void shrink(HuntFinding finding, Duration budget) throws IOException {
        tell(List.of(HuntText.shrinking(finding, budget)), brief -> { });
        shrinkingActivity = "shrinking for up to " + HuntText.time(budget);
        shrinking = new OpenShrinking(finding, directory);
        shrinking.start(runner, steps, budget, news::release);
    }

    private void recordShrinking() throws IOException, InterruptedException {
        OpenShrinking ended = shrinking;
        if (ended == null || !ended.isDone()) return;
        shrinking = null;
        addEffort(HuntEffort.ofPhase("shrinking", since(markNanos)));
        List<String> lines = ended.record(sinceMark());
        tell(lines, brief -> {
            brief.gap().paragraph(lines.get(0));
            lines.stream().skip(1).map(line -> line.strip().split(" ", 2))
                    .forEach(file -> brief.file(file[0], Path.of(file[1])));
        });
        status = HuntText.status(directory.state(), limits);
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
        news.release();
    }

    @Override
    public void close() {
        processors.close();
        directory.close();
    }
}
