package io.minos.scenarios.run.maelstrom.cluster;

import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Spaces the requests of all clients, as Jepsen's {@code stagger} does: while one client waits for a response, the
 * others keep up the rate. Thread-safe.
 */
final class RequestPace {
    private final double meanNanos;
    private final SplittableRandom random;
    private final CountDownLatch stopped;
    private long nextNanos = System.nanoTime();

    /** @param rate requests a second; 0: none */
    RequestPace(double rate, SplittableRandom random) {
        this.meanNanos = Math.min(TimeUnit.SECONDS.toNanos(1) / rate, TimeUnit.DAYS.toNanos(1));
        this.random = random;
        this.stopped = new CountDownLatch(rate == 0 ? 0 : 1);
    }

    /** Waits until a request is due, and returns false if the load is stopped before. */
    boolean awaitTurn() throws InterruptedException {
        long dueNanos;
        synchronized (this) {
            dueNanos = Math.max(nextNanos, System.nanoTime());
            nextNanos = dueNanos + (long) (2 * random.nextDouble() * meanNanos);
        }
        return !stopped.await(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    void stop() {
        stopped.countDown();
    }
}
