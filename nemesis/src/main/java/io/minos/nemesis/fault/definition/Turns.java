package io.minos.nemesis.fault.definition;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Breaks something and mends it, in turns, in a thread of its own, until it is ended. */
public final class Turns {
    private final Duration whole;
    private final Duration broken;
    private final CountDownLatch end = new CountDownLatch(1);
    private final Thread thread;
    private volatile int times;
    private volatile @Nullable IOException failure;

    private Turns(Duration whole, Duration broken, Attempts.Step breaking, Attempts.Step mending, boolean isBroken) {
        this.whole = whole;
        this.broken = broken;
        thread = Daemons.named("fault-in-turns").newThread(() -> work(breaking, mending, isBroken));
    }

    /** Begins with a pause, since what it breaks is whole now. */
    public static Turns begin(Duration whole, Duration broken, Attempts.Step breaking, Attempts.Step mending) {
        return new Turns(whole, broken, breaking, mending, false).started();
    }

    /** Begins in the first turn, which the caller has broken already. */
    public static Turns beginBroken(Duration whole, Duration broken, Attempts.Step breaking, Attempts.Step mending) {
        return new Turns(whole, broken, breaking, mending, true).started();
    }

    private Turns started() {
        thread.start();
        return this;
    }

    private void work(Attempts.Step breaking, Attempts.Step mending, boolean isBroken) {
        try {
            if (isBroken) {
                end.await(broken.toNanos(), TimeUnit.NANOSECONDS);
                mending.run();
            }
            while (!end.await(whole.toNanos(), TimeUnit.NANOSECONDS)) {
                breaking.run();
                times++;
                end.await(broken.toNanos(), TimeUnit.NANOSECONDS);
                mending.run();
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            // nobody interrupts this thread: a half-done step would go on without it
        }
    }

    /** Returns when nothing will be broken any more, and says how often it was; after a failure what is broken may stay so. */
    public void end(Consumer<Evidence> seen) {
        end.countDown();
        boolean interrupted = Thread.interrupted();
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        IOException why = failure;
        seen.accept(
                why == null
                        ? Evidence.note("turns", times + " more times")
                        : Evidence.against(
                                "exception", "after " + times + " more times it went on no more: " + why.getMessage()));
    }
}
