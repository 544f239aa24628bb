package io.minos.scenarios.pool;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.plot.Units;
import io.minos.scenarios.pool.RunOutcome.Cancellation;
import io.minos.scenarios.process.GracePeriod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the threads, the time limits and the cancellation of runs that go on side by side. One thread drains the pool.
 * It asks a source for runs and tells them how they have ended, so a source needs neither threads nor locks.
 *
 * <p>No run outlives {@link #drain}, unless it ignores its cancellation for the whole grace period. Once the JVM shuts
 * down, no further run begins, and those under way end by themselves, as each watches its {@link GracePeriod}.
 */
public final class RunPool {
    private static final long LOOK_MILLIS = 250;

    private final String name;
    private final Duration grace;
    private final Semaphore news = new Semaphore(0);
    private final List<Slot<?>> slots = new ArrayList<>();

    /**
     * @param name of the runs' threads
     * @param grace how long a run may take to end after its time limit, or after the end of the pool
     */
    public RunPool(String name, Duration grace) {
        this.name = name;
        this.grace = grace;
    }

    /** Makes the pool ask its source now. Any thread may call this. */
    public void wake() {
        news.release();
    }

    /**
     * Performs the runs of a source until it has no more, or is over.
     *
     * @throws InterruptedException after the runs under way have been cancelled and recorded
     */
    public void drain(RunSource source) throws IOException, InterruptedException {
        try (var period = GracePeriod.open(this::wake)) {
            try {
                boolean isBusy = true;
                while (isBusy) isBusy = turn(source);
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                try {
                    cancelAll(Cancellation.ABORTED);
                } catch (IOException | RuntimeException further) {
                    failure.addSuppressed(further);
                }
                throw failure;
            }
            cancelAll(Cancellation.OVER);
        }
    }

    /** Begins what may begin, waits for news, and returns whether there is more to do. */
    private boolean turn(RunSource source) throws IOException, InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        for (Slot<?> slot : List.copyOf(slots)) slot.supervise();
        if (source.isOver()) return false;
        while (!GracePeriod.hasBegun()) {
            Optional<PooledRun<?>> next = source.next(slots.size());
            if (next.isEmpty()) break;
            slots.add(new Slot<>(next.get()));
        }
        if (slots.isEmpty()) return false;
        if (news.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) news.drainPermits();
        return true;
    }

    /** An interrupt would close the files that the runs are recorded in, so it is held back meanwhile. */
    private void cancelAll(Cancellation cause) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            for (Slot<?> slot : slots) slot.cancel(interrupted ? Cancellation.ABORTED : cause);
            Deadline deadline = Deadline.after(grace);
            for (Slot<?> slot : slots) deadline.join(slot.thread);
            interrupted |= Thread.interrupted();
            for (Slot<?> slot : List.copyOf(slots)) slot.record();
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /** A run that has begun, and has not been recorded. */
    private final class Slot<T> {
        private final PooledRun<T> run;
        private final Thread thread;
        private final Optional<Duration> timeLimit;
        private Optional<Deadline> deadline;
        private Cancellation cancellation = Cancellation.NONE;
        private @Nullable Throwable hang;
        private volatile @Nullable T value;
        private volatile @Nullable Throwable failure;
        private volatile boolean hasEnded;

        Slot(PooledRun<T> run) {
            this.run = run;
            timeLimit = run.timeLimit();
            deadline = timeLimit.map(Deadline::after);
            thread = Daemons.start(name, this::perform);
        }

        private void perform() {
            try {
                value = run.perform();
            } catch (Exception | Error thrown) {
                failure = thrown;
            } finally {
                hasEnded = true;
                wake();
            }
        }

        void supervise() throws IOException {
            boolean isLate = deadline.filter(Deadline::hasPassed).isPresent();
            if (hasEnded || (isLate && hang != null)) {
                record();
            } else if (isLate) {
                hang = hang(timeLimit.orElseThrow());
                deadline = Optional.of(Deadline.after(grace));
                cancel(Cancellation.HUNG);
            } else if (cancellation == Cancellation.NONE && run.isUnwanted()) {
                cancel(Cancellation.UNWANTED);
            }
        }

        private Throwable hang(Duration limit) {
            var timeout = new TimeoutException(
                    "it did not end within " + Units.duration(limit.toNanos()) + ", and was stopped");
            timeout.setStackTrace(thread.getStackTrace());
            return timeout;
        }

        void cancel(Cancellation cause) {
            cancellation = cause;
            thread.interrupt();
        }

        void record() throws IOException {
            slots.remove(this);
            boolean isStuck = !hasEnded;
            Throwable cause = hang != null ? hang : isStuck ? hang(grace) : failure;
            run.record(new RunOutcome<>(
                    Optional.ofNullable(cause == null ? value : null),
                    Optional.ofNullable(cause),
                    cancellation,
                    isStuck));
        }
    }
}
