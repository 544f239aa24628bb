package io.minos.nemesis.threads;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for callers that cannot throw an {@link InterruptedException}. An interrupt always stays pending. */
public final class Waits {
    private static final long POLL_MILLIS = 25;

    /** Something that blocks. */
    public interface Blocking {
        void run() throws InterruptedException;
    }

    /** Something that blocks until it has a value. */
    public interface BlockingSupplier<T extends @Nullable Object> {
        T get() throws InterruptedException, IOException;
    }

    private Waits() {}

    /** Returns false if an interrupt has ended the wait. */
    public static boolean unlessInterrupted(Blocking wait) {
        try {
            wait.run();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** @throws IOException if an interrupt has ended the wait */
    public static <T extends @Nullable Object> T get(BlockingSupplier<T> wait) throws IOException {
        try {
            return wait.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** @throws IOException if an interrupt has ended the wait */
    public static void run(Blocking wait) throws IOException {
        get(() -> {
            wait.run();
            return true;
        });
    }

    /**
     * Returns the result of a task.
     *
     * @param who the subject of the message if the time runs out
     * @throws IOException also with the message of what the task has thrown
     */
    public static <T> T result(Future<T> task, Duration limit, String who) throws IOException {
        return get(() -> {
            try {
                return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new IOException(cause.getMessage(), cause);
            } catch (TimeoutException e) {
                throw new IOException(who + " did not answer within " + limit.toSeconds() + " s", e);
            }
        });
    }

    /** @throws IOException if an interrupt has ended the sleep */
    public static void sleep(long millis) throws IOException {
        run(() -> Thread.sleep(millis));
    }

    /** Sleeps between two tests of a condition. */
    public static void sleepBriefly() throws IOException {
        sleep(POLL_MILLIS);
    }
}
