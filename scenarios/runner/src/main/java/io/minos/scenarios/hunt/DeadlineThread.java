package io.minos.scenarios.hunt;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.reports.plot.Units;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Does one step of a hunt in a thread of its own, so that a step that hangs cannot hold up the hunt. */
final class DeadlineThread<T> {
    /** Its stack trace is that of the step at the deadline. */
    static final class HungException extends Exception {
        private static final long serialVersionUID = 1;

        HungException(Duration deadline) {
            super("it did not end within " + Units.duration(deadline.toNanos()) + ", and was stopped");
        }
    }

    private static final Duration POLL = Duration.ofMillis(200);

    private final FutureTask<T> task;
    private final Thread thread;
    private final long startNanos = System.nanoTime();

    DeadlineThread(String name, Callable<T> step) {
        task = new FutureTask<>(step);
        thread = Daemons.start(name, task);
    }

    /**
     * Returns the step's result. At the deadline it interrupts the step, and gives it the grace period to clean up.
     *
     * @throws ExecutionException with what the step threw, or with the place where it hung
     */
    T await(Duration deadline, Duration grace) throws ExecutionException, InterruptedException {
        try {
            return task.get(deadline.minus(age()).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            var hung = new HungException(deadline);
            hung.setStackTrace(thread.getStackTrace());
            stop(grace);
            throw new ExecutionException(hung);
        }
    }

    /** Returns whether the step has ended, after a short wait for that. */
    boolean awaitBriefly() throws InterruptedException {
        thread.join(POLL.toMillis());
        return isDone();
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    void interrupt() {
        thread.interrupt();
    }

    private void stop(Duration grace) throws InterruptedException {
        stopAll(List.of(this), grace);
    }

    /** Interrupts all of these steps, and gives them one grace period together. */
    static void stopAll(List<DeadlineThread<?>> steps, Duration grace) throws InterruptedException {
        steps.forEach(step -> step.thread.interrupt());
        long endNanos = System.nanoTime() + grace.toNanos();
        for (DeadlineThread<?> step : steps) {
            TimeUnit.NANOSECONDS.timedJoin(step.thread, endNanos - System.nanoTime());
        }
    }

    boolean isDone() {
        return task.isDone();
    }
}
