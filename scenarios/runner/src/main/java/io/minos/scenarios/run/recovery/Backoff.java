package io.minos.scenarios.run.recovery;

import java.time.Duration;

/** Spaces attempts by half the time that they have taken so far, so that a quick store is not kept waiting. */
final class Backoff {
    private final long startNanos = System.nanoTime();
    private final Duration min;
    private final Duration max;

    private Backoff(Duration min, Duration max) {
        this.min = min;
        this.max = max;
    }

    static Backoff ofRequests() {
        return new Backoff(Duration.ofMillis(5), Duration.ofMillis(ProbeClient.REST_MILLIS));
    }

    /** Each attempt reads all data of every node, and adds it to the history. */
    static Backoff ofComparisons() {
        return new Backoff(Duration.ofMillis(ProbeClient.REST_MILLIS), Duration.ofSeconds(1));
    }

    /** A start is costly, and a node that has failed many will hardly manage the next one. */
    static Backoff ofStarts() {
        return new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));
    }

    /** Returns the rest before the next attempt. */
    Duration next() {
        return Duration.ofNanos(Math.clamp((System.nanoTime() - startNanos) / 2, min.toNanos(), max.toNanos()));
    }
}
