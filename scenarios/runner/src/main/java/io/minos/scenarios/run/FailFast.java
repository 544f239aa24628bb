package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.run.judge.UnfinishedHistory;
import io.minos.scenarios.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges the history file again and again while the load goes on, as {@code recheck} would, until it finds a violation.
 * It rests in proportion to the processor time that it has used, so that the load is hardly disturbed.
 */
final class FailFast implements AutoCloseable {
    private static final Duration REST_MIN = Duration.ofMillis(500);
    private static final int REST_PER_WORK = 4;
    /** A storm keeps the processors busy, and its rounds are judged without being asked for. */
    private static final int REST_PER_WORK_IN_STORM = 80;

    /** Before a hold, every further fault may cure the violation, so the passes follow each other closely. */
    private static final Duration REST_MIN_BEFORE_HOLD = Duration.ofMillis(100);

    private static final int REST_PER_WORK_BEFORE_HOLD = 2;

    /** Each pass adds this much, because most violations come early, while the history is cheap to judge. */
    private static final int REST_PER_WORK_STEP = 8;
    /** For each 100,000 operations. A check that needs longer waits for the end of the run. */
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(2);

    private static final long WORDS_MAX = 4L << 20;
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(10);

    private final RunContext run;
    private final Thread thread;
    private final Judge judge;
    private final LongSupplier workClock;
    private final int restPerWork;
    private final Duration restMin;
    /** A storm is judged from its first fault on, so that the history has a round which tells why it has ended. */
    private final CountDownLatch stormBegan;

    private volatile @Nullable CheckResult violation;
    private volatile @Nullable String failure;
    /** When the last complete pass began, on the history's clock. */
    private volatile long judgedNanos;
    /** So many exits have been looked up in the logs, and none was a crash. For the judging thread. */
    private long excusedExits;

    /** Begins to judge the history, which another thread appends to. */
    FailFast(RunContext run, Scenario scenario) {
        List<WorkloadDefinition> workloads = scenario.workloads();
        judge = new Judge(FailFast::runUnlessClosed, TIME_PER_CHECK, WORDS_MAX)
                .growing()
                .withWorkloads(workloads);
        this.run = run;
        // A user's model runs on another thread or in another process, where this thread's clock does not see it.
        workClock = workloads.stream().anyMatch(CustomWorkload.class::isInstance)
                ? System::nanoTime
                : ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
        boolean holds = run.hold().isPresent();
        restPerWork = holds ? REST_PER_WORK_BEFORE_HOLD : scenario.hasStorm() ? REST_PER_WORK_IN_STORM : REST_PER_WORK;
        restMin = holds ? REST_MIN_BEFORE_HOLD : REST_MIN;
        stormBegan = new CountDownLatch(scenario.hasStorm() && !holds ? 1 : 0);
        run.recorder.tell(event -> {
            if (event.f().equals(F.FAULT_HEALED)) stormBegan.countDown();
        });
        thread = Daemons.start("fail-fast", this::judgeUntilClosed);
    }

    private static void runUnlessClosed(Runnable check) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        check.run();
    }

    private void judgeUntilClosed() {
        try {
            long workNanos = 0;
            stormBegan.await();
            Optional<CheckResult> suspected = Optional.empty();
            for (long pass = 0; violation == null; pass++) {
                long restNanos = Math.min(restPerWork, pass * REST_PER_WORK_STEP) * workNanos;
                TimeUnit.NANOSECONDS.sleep(Math.max(restMin.toNanos(), restNanos));
                long before = workClock.getAsLong();
                long passNanos = run.recorder.timeNanos();
                run.recorder.flush();
                History soFar = run.historySoFar();
                Optional<CheckResult> crash = newCrash(soFar);
                // The logs are newer than the history, so a crash counts once a later history has not excused it.
                violation = suspected.isPresent() && crash.isPresent()
                        ? crash.get()
                        : judge.firstViolation(soFar).orElse(null);
                suspected = crash;
                if (crash.isEmpty() && violation == null) judgedNanos = passNanos;
                workNanos = workClock.getAsLong() - before;
            }
        } catch (InterruptedException | CancellationException closed) {
            // The load has ended, and the whole history is judged next.
        } catch (RuntimeException | OutOfMemoryError e) {
            failure = e.toString();
        }
    }

    /** A storm's disk faults end nodes rightly, and reading all logs again for those exits would take most of a pass. */
    private Optional<CheckResult> newCrash(History soFar) {
        long exits = EventIndex.of(soFar).exits().stream()
                .filter(NodeExit::isUnexpected)
                .count();
        if (exits == excusedExits) return Optional.empty();
        Optional<CheckResult> crash = UnfinishedHistory.crash(soFar, run.cluster.logs(), judge);
        if (crash.isEmpty() && !UnfinishedHistory.mayBeExcused(soFar)) excusedExits = exits;
        return crash;
    }

    /** Returns a crash that no fault excuses. No fault may be injected meanwhile. */
    static Optional<CheckResult> crashIn(RunContext run) {
        if (run.cluster.nodes().stream()
                .allMatch(node -> run.cluster.crashesNanos(node).isEmpty())) {
            return Optional.empty();
        }
        run.recorder.flush();
        return UnfinishedHistory.crash(
                run.historySoFar(), run.cluster.logs(), new Judge(Runnable::run, TIME_PER_CHECK));
    }

    /** Returns whether a healed run ends without recovery and final reads, because its verdict is certain. */
    static boolean hasDecided(RunContext run, LoadPhase phase, LoadPhase.Result loaded, TimedLoad load) {
        return phase.failsFast()
                && (endsAtCrash(run, loaded)
                        || (phase.scenario().hasStorm() && endsWithoutService(run, loaded, load.state())));
    }

    private static boolean endsAtCrash(RunContext run, LoadPhase.Result loaded) {
        Optional<CheckResult> crash = crashIn(run).filter(any -> !UnfinishedHistory.mayBeCrashLoop(run.historySoFar()));
        crash.filter(any -> loaded.whole() || !loaded.foundViolation())
                .ifPresent(found ->
                        run.recorder.record(Event.RUNNER, null, Event.Type.INFO, F.FAIL_FAST, note(found), null, null));
        return crash.isPresent();
    }

    /**
     * Returns whether a violation has stopped the load, and the cluster does not serve. Only the recovery tells whether
     * a dead node can start.
     */
    private static boolean endsWithoutService(RunContext run, LoadPhase.Result loaded, ClusterState state) {
        return loaded.foundViolation()
                && !loaded.whole()
                && !state.equals(ClusterState.UNKNOWN)
                && run.cluster.nodes().stream().noneMatch(run.cluster::isCrashed)
                && !Deadline.await(SERVES_WITHIN, state::hasRecovered);
    }

    static ObjectNode note(CheckResult found) {
        return JsonNodeFactory.instance.objectNode().put("check", found.check()).put("reason", found.reason());
    }

    /** Returns a sign that comes when all that has been recorded by now is judged, and shows no violation. */
    BooleanSupplier clearance() {
        long nowNanos = run.recorder.timeNanos();
        return () -> judgedNanos >= nowNanos || failure != null;
    }

    boolean hasFoundViolation() {
        return violation != null;
    }

    /**
     * Stops judging, and records what came of it.
     *
     * @param stoppedEarly whether the load was stopped before its end
     */
    void recordIn(Recorder recorder, boolean stoppedEarly) {
        ObjectNode note = JsonNodeFactory.instance.objectNode();
        CheckResult found = violation;
        if (found != null && stoppedEarly) {
            note = note(found);
        } else if (failure != null) {
            note.put("gaveUp", failure);
        }
        close();
        if (!note.isEmpty()) {
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.FAIL_FAST, note, null, null);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
