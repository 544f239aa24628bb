package io.minos.scenarios.shrink;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Interrupts the thread that creates it when the time is over, and takes that interrupt back when it is closed. */
final class RunDeadline implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final CompletableFuture<Boolean> timer = new CompletableFuture<>();
    private boolean closed;
    private boolean expired;

    @SuppressWarnings("FutureReturnValueIgnored") // The action cannot fail.
    RunDeadline(Duration time) {
        timer.completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS).thenRun(this::expire);
    }

    private synchronized void expire() {
        if (!closed && !thread.isInterrupted()) {
            expired = true;
            thread.interrupt();
        }
    }

    synchronized boolean hasExpired() {
        return expired;
    }

    @Override
    public synchronized void close() {
        closed = true;
        timer.cancel(false);
        if (expired) {
            Thread.interrupted();
        }
    }
}
