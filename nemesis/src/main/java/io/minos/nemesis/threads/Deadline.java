package io.minos.nemesis.threads;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A moment by which a wait has to end, on the monotonic clock. An interrupt ends each wait, and stays pending. */
public final class Deadline {
    private static final long LOOK_MILLIS = 10;

    private final long endNanos;

    private Deadline(long endNanos) {
        this.endNanos = endNanos;
    }

    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public boolean hasPassed() {
        return System.nanoTime() - endNanos > 0;
    }

    /** Returns the time that is left; zero once the deadline has passed. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }

    /** Waits for a thread to end. */
    public void join(Thread thread) {
        Waits.unlessInterrupted(() -> thread.join(left()));
    }

    /** Tests a condition at least every 10 ms, and returns whether it has come to hold within that time. */
    public static boolean await(Duration time, BooleanSupplier condition) {
        Deadline deadline = after(time);
        for (long millis = 1; !condition.getAsBoolean(); millis = Math.min(LOOK_MILLIS, 2 * millis)) {
            if (deadline.hasPassed() || !pause(millis)) return condition.getAsBoolean();
        }
        return true;
    }

    /** Sleeps, and returns false if the thread was interrupted. */
    public static boolean pause(long millis) {
        return Waits.unlessInterrupted(() -> TimeUnit.MILLISECONDS.sleep(millis));
    }
}
