package io.minos.checker.judge.custom;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.workload.UserFailure;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a user's model or checker, and turns an exception or a call that never returns into a sentence about it. */
final class UserCode {
    private static final long POLL_MILLIS = 50;

    /** The user's code is wrong, so nothing is known about the store. */
    static final class Defect extends RuntimeException {
        Defect(String message) {
            super(message);
        }
    }

    private record Running(Supplier<String> what, long sinceNanos) {}

    private final String subject;
    private final Duration limit;
    private volatile @Nullable Running running;

    /**
     * @param subject "the model" or "the checker"
     * @param limit for one call
     */
    UserCode(String subject, Duration limit) {
        this.subject = subject;
        this.limit = limit;
    }

    Defect defect(String predicate) {
        return new Defect(subject + " " + predicate);
    }

    /** Makes one call. {@code what} describes its input. */
    <T> T call(Supplier<String> what, Supplier<T> code) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
        running = new Running(what, System.nanoTime());
        try {
            return code.get();
        } catch (HarnessFailure ofProgram) {
            throw defect("failed on " + what.get() + ": " + ofProgram.getMessage());
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            throw defect("threw " + UserFailure.describe(e) + " on " + what.get());
        } finally {
            running = null;
        }
    }

    /** Does work that makes calls. The work gets a thread, which is abandoned if a call hangs. */
    <T> T supervise(Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        Thread thread = new Thread(task, "user-check");
        thread.setDaemon(true);
        thread.start();
        try {
            while (!task.isDone()) {
                thread.join(POLL_MILLIS);
                Running now = running;
                if (now != null && System.nanoTime() - now.sinceNanos() > limit.toNanos()) {
                    throw defect("did not return within " + limit.toSeconds() + " s from "
                            + now.what().get());
                }
            }
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        } finally {
            task.cancel(true);
        }
    }
}
