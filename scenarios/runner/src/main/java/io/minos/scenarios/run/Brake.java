package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.logs.LogGrowth;
import io.minos.scenarios.run.load.AbortWatch;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.scenario.section.Abort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends an experiment that has gone too far, whose heal command has failed, or whose cluster has died, floods a log
 * or has lost a member that Minos did not hit. It heals at once, whatever the load still waits for, and says so. For the
 * thread of the load, which begins now.
 */
final class Brake {
    /** How long a majority must have been dead, with no fault whose heal would restart it. */
    private static final long DEAD_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long LOOK_NANOS = Duration.ofMillis(100).toNanos();

    private final RunContext run;
    private final FaultScheduler schedule;
    private final AbortWatch watch;
    private final LogGrowth logs = new LogGrowth();
    private Deadline nextLogLook = Deadline.after(Duration.ZERO);
    private boolean pulled;
    private long lookedNanos = System.nanoTime();
    private long aliveNanos = lookedNanos;
    private long unblockedNanos = lookedNanos;
    private @Nullable Boolean isCrashCertain;

    Brake(Abort condition, RunContext run, FaultScheduler schedule) {
        this.run = run;
        this.schedule = schedule;
        this.watch = new AbortWatch(condition, System.nanoTime());
    }

    /** Whether the load has to end; to be asked many times a second. */
    boolean isPulled() {
        Optional<String> reason = pulled
                ? Optional.empty()
                : run.tooFar(watch)
                        .or(this::died)
                        .or(this::floodsLog)
                        .or(this::healFailed)
                        .or(run.gate()::abortReason)
                        .or(() -> run.isAborted() ? Optional.of("Minos was interrupted") : Optional.empty());
        reason.ifPresent(this::pull);
        return pulled;
    }

    /** Returns whether the next fault waits for a dead node, which nothing starts before the load has ended. */
    boolean isScheduleBlocked() {
        return lookedNanos - unblockedNanos >= DEAD_NANOS;
    }

    /** Returns whether no further fault can come, and a crash has made the run INVALID. */
    boolean isDecided() {
        if (isCrashCertain == null && isScheduleBlocked()) {
            isCrashCertain = FailFast.crashIn(run).isPresent();
        }
        return Boolean.TRUE.equals(isCrashCertain);
    }

    private Optional<String> healFailed() {
        return run.notices.hasFailedCommand()
                ? Optional.of("a heal command failed, or its fault still shows")
                : Optional.empty();
    }

    private Optional<String> floodsLog() {
        if (!nextLogLook.hasPassed()) return Optional.empty();
        nextLogLook = Deadline.after(Duration.ofSeconds(1));
        return run.cluster.capability(NodeInspection.class).map(NodeInspection::runningNodes).orElse(List.of()).stream()
                .flatMap(node -> logs.excess(node.name(), node.log()).stream())
                .findFirst();
    }

    private Optional<String> died() {
        long now = System.nanoTime();
        if (now - lookedNanos < LOOK_NANOS) {
            return Optional.empty();
        }
        lookedNanos = now;
        List<String> crashed =
                run.cluster.nodes().stream().filter(run.cluster::isCrashed).toList();
        if (crashed.size() <= run.cluster.nodes().size() / 2 || schedule.hasFault()) {
            aliveNanos = now;
        }
        if (crashed.isEmpty() || schedule.hasFault() || !schedule.awaitsRecovery()) {
            unblockedNanos = now;
        }
        return now - aliveNanos < DEAD_NANOS
                ? Optional.empty()
                : Optional.of("a majority of the nodes has crashed (" + String.join(", ", crashed) + ")");
    }

    private void pull(String reason) {
        pulled = true;
        schedule.abort();
        run.recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.ABORT,
                JsonNodeFactory.instance.objectNode().put("reason", reason),
                null,
                null);
        run.progress.remark("aborted: " + reason);
    }
}
