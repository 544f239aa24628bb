package io.minos.scenarios.launch.internal;

import io.minos.nemesis.internal.threads.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A caller that is interrupted has to clean up first. */
public final class Interrupts {
    private static final long ENDED_WITHIN_MILLIS = 30_000;

    private Interrupts() {}

    /**
     * Does {@code work} on a thread of its own, so that an interrupt need not wait until all faults are healed.
     *
     * @param end ends what the work is about; then the work fails soon
     */
    static <T> T heeding(Callable<T> work, Closeable end) throws Exception {
        var task = new FutureTask<>(work);
        var thread = Daemons.start("minos-run", task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        } catch (InterruptedException e) {
            thread.interrupt();
            end.close();
            thread.join(ENDED_WITHIN_MILLIS);
            throw e;
        }
    }

    /** The thread counts as interrupted only afterwards. */
    public static void without(Closeable cleaning) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            cleaning.close();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
