package io.minos.scenarios.run.steady;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the clients' writes, because the probes only read, and a store may serve nothing else. Thread-safe. */
final class ClientWrites {
    private static final long HANGS_AFTER_NANOS = Duration.ofSeconds(1).toNanos();
    /** A load may write rarely, or no more. This is shorter than a fault waits, so one error cannot end a run. */
    private static final long ERROR_COUNTS_NANOS = Duration.ofSeconds(10).toNanos();

    /** When each process that waits for a write has invoked it. */
    private final Map<String, Long> invokedNanos = new HashMap<>();

    private long storedNanos = MemberHealth.NEVER;
    private long failedNanos = MemberHealth.NEVER;

    /** Takes the next event of the history. */
    synchronized void observe(Event event) {
        if (event.type() == Event.Type.INVOKE) {
            if (isWrite(event)) invokedNanos.put(event.process(), event.timeNanos());
        } else if (!event.f().equals(F.WATCH_RESPONSE) && invokedNanos.remove(event.process()) != null) {
            if (event.type() == Event.Type.OK) {
                if (hasStored(event)) storedNanos = event.timeNanos();
            } else if (event.error() != null && !ServiceErrors.isCausedByRequest(event.error())) {
                failedNanos = event.timeNanos();
            }
        }
    }

    /** Minos cannot tell the writes of test commands from their reads. */
    private static boolean isWrite(Event invocation) {
        return invocation.said() instanceof Action action
                && action.effects().isWrite()
                && !action.effects().blocks()
                && !(action instanceof CustomAction custom && custom.workload().equals(F.TEST_COMMANDS));
    }

    /** A store that takes no writes can still refuse a compare-and-set, and a full one still deletes. */
    private static boolean hasStored(Event response) {
        if (!(response.said() instanceof Action action) || !action.effects().isWrite()) return false;
        List<Effects.Write> writes = action.effects().writes();
        return writes.isEmpty() || writes.stream().anyMatch(write -> write.value() != null);
    }

    /** Returns whether a write has failed or hangs, and none has succeeded since. */
    synchronized boolean areFailing(long nowNanos) {
        long hangsIfBefore = nowNanos - HANGS_AFTER_NANOS;
        return failedNanos > Math.max(storedNanos, nowNanos - ERROR_COUNTS_NANOS)
                || (storedNanos < hangsIfBefore
                        && invokedNanos.values().stream().anyMatch(at -> at < hangsIfBefore));
    }
}
