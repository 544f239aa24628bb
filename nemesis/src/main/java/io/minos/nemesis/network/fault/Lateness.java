package io.minos.nemesis.network.fault;

import java.time.Duration;

/**
 * Whether probes were as late as they should be, of which each is late by {@code latency} ± {@code jitter} and by what the machine takes
 * itself: a fraction of a millisecond, or a tenth of a second when it is very busy. Samples are in nanoseconds and sorted.
 */
record Lateness(Duration latency, Duration jitter) {
    /** Of the latency; what jitter leaves of it may be nothing. */
    private static final int LEAST_PART = 5;

    /** So early that one need not look for a faster one: a probe that is late by the fault alone is so by comparison too. */
    boolean isEarly(long[] before) {
        return before.length > 0 && before[0] <= leastNanos() / 2;
    }

    /** All but a third are; also by comparison, since on a very busy machine every probe takes long. */
    boolean isLate(long[] before, long[] during) {
        return before.length > 0
                && during.length > 0
                && during[during.length / 3] >= Math.max(leastNanos(), before[0] + leastNanos() / 2);
    }

    /** What is late takes this long, all of it, or nearly all where the jitter is as large as the latency. */
    long leastNanos() {
        return Math.max(latency.minus(jitter).toNanos(), latency.toNanos() / LEAST_PART);
    }
}
