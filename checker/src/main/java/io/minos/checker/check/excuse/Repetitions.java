package io.minos.checker.check.excuse;

import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;

/**
 * Says how often a write can take effect in a store that faults may make repeat it. A restart replays a log once, and a
 * failover retries a request a few times, so the bound is generous for one of them and grows with their number.
 */
public final class Repetitions {
    /** How often a write may take effect to begin with, and how much more often for each fault and each exit. */
    public static final int EACH = 10;

    private Repetitions() {}

    /** Returns how often a write that was sent at the first time can have taken effect by the second. */
    public static long between(History history, long fromNanos, long toNanos) {
        EventIndex events = EventIndex.of(history);
        long faults = events.faults().stream()
                .filter(fault -> fault.injectedNanos() <= toNanos && fromNanos <= fault.healedNanos())
                .count();
        long exits = events.exits().stream()
                .filter(exit -> fromNanos <= exit.nanos() && exit.nanos() <= toNanos)
                .count();
        return EACH * (1 + faults + exits);
    }
}
