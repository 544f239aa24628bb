package io.minos.scenarios.store.etcd;

import java.time.Duration;

/**
 * Decides how long a membership change is retried. A fault and its heals attempt it up to five times, and a cluster
 * that has lost its quorum for good must not get the full time again for each.
 */
final class ChangeTimeout {
    private static final Duration FULL = Duration.ofSeconds(60);
    /** Enough for an election after another fault was healed. Once a member serves, the full time applies again. */
    private static final Duration DURING_OUTAGE = Duration.ofSeconds(10);

    private volatile boolean outage;

    Duration current() {
        return outage ? DURING_OUTAGE : FULL;
    }

    void memberServed() {
        outage = false;
    }

    /** Returns the time that ran out. */
    Duration expired() {
        Duration waited = current();
        outage = true;
        return waited;
    }
}
