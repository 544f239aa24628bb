package io.minos.scenarios.maelstrom.run;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Spaces the requests of all clients, as Jepsen's {@code stagger} does: while one client waits for a response, the
 * others keep up the rate.
 */
final class RequestPace {
    private final double meanNanos;
    private final long endNanos;
    private final SplittableRandom random;
    private long nextNanos = System.nanoTime();

    /** @param rate requests a second; 0: none */
    RequestPace(double rate, Duration load, SplittableRandom random) {
        this.meanNanos = Math.min(TimeUnit.SECONDS.toNanos(1) / rate, Long.MAX_VALUE / 8.0);
        this.endNanos = rate == 0 ? nextNanos : nextNanos + load.toNanos();
        this.random = random;
    }

    /** Waits until a request is due, and returns false if the load is over before. Thread-safe. */
    boolean awaitTurn() throws InterruptedException {
        long dueNanos;
        synchronized (this) {
            dueNanos = Math.max(nextNanos, System.nanoTime());
            if (dueNanos >= endNanos) return false;
            nextNanos = dueNanos + (long) (2 * random.nextDouble() * meanNanos);
        }
        TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        return true;
    }
}
