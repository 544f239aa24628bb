package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Kv;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.LongRunReports;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.run.segment.Handover;
import io.minos.scenarios.run.segment.LogSlices;
import io.minos.scenarios.run.segment.SegmentJudge;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Plays a scenario many times on one cluster, without restarting it. Each time is a segment with a history of its own,
 * which is checked while the next one is recorded, so the memory of Minos does not grow with the operations.
 */
public final class LongRun {
    private static final int SEED_BOUND = 1_000_000_000;
    private static final int RESERVE_BYTES = 4 << 20;

    private final Plan plan;
    private final RunSpec spec;
    private final int segments;
    private final ManagedCluster cluster;
    private final Progress progress;
    private final Consumer<String> console;
    private final Handover handover;
    private final LogSlices logs;
    private final SplittableRandom seeds;
    private final ExecutorService checking =
            Executors.newSingleThreadExecutor(task -> new Thread(task, "segment-judge"));
    private Future<?> check = CompletableFuture.completedFuture(null);
    private volatile @Nullable SegmentJudge judge;
    /** Whether a segment was INVALID. The thread that checks sets it. */
    private volatile boolean violated;
    /** The segment whose recording an interrupt or a failure of Minos has ended, or 0. */
    private int failedSegment;
    /** That of the first segment, which alone is aged. */
    private String scenarioSha256 = "";

    /**
     * @param plan of one segment
     * @param cluster not started yet; the caller closes it
     * @param console takes a line for each segment, from another thread
     */
    public LongRun(
            Plan plan,
            RunSpec spec,
            int segments,
            ManagedCluster cluster,
            Progress progress,
            Consumer<String> console) {
        this.plan = plan;
        this.spec = spec;
        this.segments = segments;
        this.cluster = cluster;
        this.progress = progress;
        this.console = console;
        handover = new Handover(plan.scenario(), cluster);
        logs = new LogSlices(spec.directory());
        seeds = new SplittableRandom(spec.seed());
    }

    /**
     * Runs, judges and writes the reports. It fails as {@link Run#perform} does, and the reports of what was checked
     * stay. Once a segment is INVALID, a failure only ends the run.
     */
    public Judgement perform() throws IOException, InterruptedException {
        try (var grace = GracePeriod.open()) {
            return recordAndReport();
        }
    }

    private Judgement recordAndReport() throws IOException, InterruptedException {
        try {
            recordAndCheck();
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
            if (judge == null) {
                throw failure;
            }
            if (!checkFailedSegment(failure)) {
                console.accept("The last segment has not been checked. To check it, run "
                        + NextCommands.of(Map.of("command", spec.command())).line("recheck", spec.directory()));
            }
            if (!violated) {
                reportAfter(failure);
                throw failure;
            }
            if (!(failure instanceof InterruptedException)) {
                console.accept("Minos failed and ends the run, but the violation stands: " + failure.getMessage());
            }
        }
        Judgement judgement = judge().report();
        ReportPhase.keepData(cluster, spec.directory(), judgement, spec.keepData(), console);
        return judgement;
    }

    /** Returns whether the partial history of the last segment could be checked. */
    private boolean checkFailedSegment(Throwable failure) throws InterruptedException {
        if (failedSegment == 0 || !check.isDone()) {
            return false;
        }
        try {
            awaitCheck();
            judge().check(failedSegment);
            violated = judge().soFar() == Verdict.INVALID;
            return true;
        } catch (IOException | RuntimeException further) {
            if (!further.equals(failure)) failure.addSuppressed(further); // An earlier check may be what has failed.
            return false;
        }
    }

    private void recordAndCheck() throws IOException, InterruptedException {
        try (var assertions = AssertionCollector.open(spec.directory())) {
            boolean goesOn = true;
            for (int number = 1; goesOn; number++) {
                goesOn = record(number, assertions);
                startCheck(number);
            }
            awaitCheck();
        } finally {
            checking.shutdown();
            checking.awaitTermination(spec.timePerCheck().toSeconds(), TimeUnit.SECONDS);
            checking.shutdownNow();
            Files.deleteIfExists(reserve());
        }
    }

    private void reportAfter(Throwable failure) {
        try {
            progress.announce(judge().report());
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** This file holds room for the last reports, in case the disk fills up. */
    private Path reserve() {
        return spec.directory().resolve(".reserve");
    }

    private SegmentJudge judge() {
        return Objects.requireNonNull(judge, "no segment has begun");
    }

    /** Records one segment, and returns whether the cluster is ready for another. */
    private boolean record(int number, AssertionCollector assertions) throws IOException, InterruptedException {
        Path directory = LongRunReports.segment(spec.directory(), number);
        long seed = number == 1 ? spec.seed() : seeds.nextInt(SEED_BOUND);
        // The first handover removes the old keys with all others, and the files stay as old as they are.
        Plan plan = number == 1 ? this.plan : this.plan.onEmptyStore();
        var own = spec.part(plan.scenario(), seed, directory);
        var loads = new GeneratedLoad.Of(plan.scenario(), cluster, number == segments);
        ObjectNode facts = RunEvent.of(plan, own, cluster, loads)
                .put(SegmentEnd.SEGMENT, number)
                .put(SegmentEnd.SEGMENTS, segments);
        if (number == 1) scenarioSha256 = facts.path(Provenance.SCENARIO_SHA256).asText();
        facts.put(Provenance.SCENARIO_SHA256, scenarioSha256);
        var goesOn = new AtomicBoolean();
        try (var run = new RunContext(directory, cluster, facts, progress, assertions)) {
            ScenarioCopy.write(directory, plan.scenario(), seed);
            try {
                RunEnding.record(run, () -> {
                    if (number == 1) start(run, facts, loads);
                    else SetupPhase.takeOver(run, cluster, handover, loads);
                    var loadPhase = new LoadPhase(
                            plan.scenario(), spec.failFast(), RunClock.SYSTEM, () -> spec.failFast() && violated);
                    goesOn.set(new PhaseSequence(run, plan.scenario(), spec.timePerCheck())
                            .fromLoad(
                                    loadPhase,
                                    loads,
                                    (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)),
                                    new SplittableRandom(seed),
                                    played -> handOver(run, number, played)));
                });
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                if (run.hasBegunLoad()) failedSegment = number;
                if (judge != null || !JudgePhase.showsCrashAtStart(run, failure, spec.timePerCheck())) throw failure;
                judge = newJudge(facts);
            }
            return goesOn.get();
        } finally {
            if (Files.isDirectory(spec.directory().resolve(RunLogs.NODES))) {
                logs.copyTo(directory, !goesOn.get());
            }
        }
    }

    private void start(RunContext run, ObjectNode facts, TimedLoad.Source loads)
            throws IOException, InterruptedException {
        SetupPhase.perform(run, plan.scenario(), spec.seed(), loads);
        judge = newJudge(facts);
        byte[] noise = new byte[RESERVE_BYTES];
        new SplittableRandom(0).nextBytes(noise); // A file system may compress zeros.
        Files.write(reserve(), noise);
        judge().report(); // From now on, a crash leaves a result that says how far the run came.
    }

    /** The checks share one thread, so that they take no more than one processor from the nodes. */
    private SegmentJudge newJudge(ObjectNode facts) {
        return new SegmentJudge(
                spec.directory(),
                facts,
                InstalledKnossos.addTo(new Judge(Runnable::run, spec.timePerCheck()).growing()),
                console);
    }

    /** Records the end of a segment, and returns whether the next one takes the cluster over. */
    private boolean handOver(RunContext run, int number, LoadPhase.Result played)
            throws IOException, InterruptedException {
        progress.phase("judging");
        awaitCheck(); // Only one history is in memory at a time, however slow the checks are.
        progress.phase("handover");
        List<Kv> kept = handover.kept();
        Map<String, List<Kv>> seen = handover.readKept();
        Map<String, SegmentEnd.Usage> usage = cluster.usage();
        Optional<String> problem = Optional.empty();
        if (number < segments) {
            problem = spec.failFast() && (violated || played.foundViolation())
                    ? Optional.of("--fail-fast ended the run")
                    : played.whole()
                            ? handover.clear(number)
                            : Optional.of("the load of segment " + number
                                    + " was aborted, or a node did not recover from it");
        }
        new SegmentEnd(kept, seen, usage, liveHeapBytes(), problem.orElse("")).recordIn(run.recorder);
        if (number == segments || problem.isPresent()) return false;
        cluster.stopRecording();
        run.leaveRunning();
        return true;
    }

    /** No request is under way between two segments, so the pause of a full collection disturbs nothing. */
    private static long liveHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private void startCheck(int number) {
        SegmentJudge segmentJudge = judge();
        check = checking.submit(() -> {
            segmentJudge.check(number);
            violated = segmentJudge.soFar() == Verdict.INVALID;
            return segmentJudge.report();
        });
    }

    /** Every check has a budget, so this wait ends. */
    private void awaitCheck() throws IOException, InterruptedException {
        try {
            check.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException unwritable) {
                throw unwritable;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }
}
