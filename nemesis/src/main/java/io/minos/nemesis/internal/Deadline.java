package io.minos.nemesis.internal;

import io.minos.nemesis.internal.threads.Waits;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waiting for the world outside, which tells nobody when it changes. */
public final class Deadline {
    private static final long LOOK_MILLIS = 10;

    private Deadline() {}

    /** Looks at least every 10 ms; false when the deadline is over, or the thread was interrupted, and it still is not so. */
    public static boolean await(Duration deadline, BooleanSupplier condition) {
        long endNanos = System.nanoTime() + deadline.toNanos();
        for (long millis = 1; !condition.getAsBoolean(); millis = Math.min(LOOK_MILLIS, 2 * millis)) {
            if (System.nanoTime() - endNanos > 0 || !pause(millis)) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    /** False when interrupted; the interrupt stays pending. */
    public static boolean pause(long millis) {
        return Waits.unlessInterrupted(() -> TimeUnit.MILLISECONDS.sleep(millis));
    }
}
