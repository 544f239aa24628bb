package io.minos.scenarios.run.round;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Follows a history for requests that may hang at some node, for which a calm has to go on. Thread-safe. */
final class FailingRequests {
    private static final long SLOW_NANOS = Duration.ofMillis(150).toNanos();
    /** A kind of request that has not been sent again by then is too rare to prove a hang. */
    private static final long FORGOTTEN_NANOS = Duration.ofSeconds(1).toNanos();

    private final Map<String, Long> invokedNanos = new HashMap<>();
    /** By node and kind of request, when the last one failed, unless one has been answered since. */
    private final Map<String, Long> failedNanos = new HashMap<>();

    private long fromNanos;

    /** Disregards the requests that were sent before, since a fault may have hit them. */
    synchronized void countFrom(long nanos) {
        fromNanos = nanos;
        failedNanos.clear();
        invokedNanos.clear();
    }

    synchronized void observe(Event event) {
        if (event.node() == null) return;
        if (event.type() == Event.Type.INVOKE) {
            invokedNanos.put(event.process(), event.timeNanos());
        } else if (invokedNanos.remove(event.process()) != null) {
            failedNanos.compute(
                    event.node() + " " + event.f(),
                    (requests, before) -> ServiceErrors.isOutage(event.error()) ? event.timeNanos() : null);
        }
    }

    synchronized boolean any(long nowNanos) {
        // Only the first requests are awaited, or those that wait by design, as for a lock, would never let a calm end.
        long awaitedUntil = failedNanos.isEmpty() ? fromNanos + 2 * SLOW_NANOS : nowNanos;
        return invokedNanos.values().stream().anyMatch(nanos -> nanos < awaitedUntil && nowNanos - nanos > SLOW_NANOS)
                || failedNanos.values().stream().anyMatch(nanos -> nowNanos - nanos < FORGOTTEN_NANOS);
    }
}
