package io.minos.scenarios.process.internal;

import io.minos.nemesis.internal.threads.Waits;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays every {@link ShutdownHook} until a run has ended in order. The JVM starts all hooks at once, and a history in
 * which they killed the nodes or deleted the keys would show violations that are not the store's.
 */
public final class GracePeriod implements AutoCloseable {
    /** This outlasts a wait for recovery that has just begun. */
    private static final long SECONDS_MAX = 90;
    private static volatile @Nullable GracePeriod current;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Runnable announcement;
    private boolean wanted;
    private boolean shuttingDown;
    private volatile boolean begun;

    private GracePeriod(Runnable announcement) {
        this.announcement = announcement;
    }

    /** Offers one to the run that the caller, who owns the process, is about to perform. */
    public static GracePeriod offer(Runnable announcement) {
        var offered = new GracePeriod(announcement);
        current = offered;
        return offered;
    }

    /** Accepts the offer, if there is one. The run must watch {@link #hasBegun} from now on. */
    public static void accept() {
        Optional.ofNullable(current).ifPresent(GracePeriod::want);
    }

    /** Returns whether the JVM is shutting down and waits for the run. */
    public static boolean hasBegun() {
        GracePeriod period = current;
        return period != null && period.begun;
    }

    static void awaitEnd() {
        GracePeriod period = current;
        if (period != null && period.begin()) {
            await(period.closed);
        }
    }

    private synchronized void want() {
        wanted = true;
    }

    /** The first hook decides for all. */
    private synchronized boolean begin() {
        if (!shuttingDown && wanted) {
            begun = true;
            announcement.run();
        }
        shuttingDown = true;
        return begun;
    }

    private static void await(CountDownLatch latch) {
        Waits.unlessInterrupted(() -> latch.await(SECONDS_MAX, TimeUnit.SECONDS));
    }

    /** During a shutdown this waits for the JVM's end, so that the caller starts no further run. */
    @Override
    public void close() {
        current = null;
        closed.countDown();
        if (begun) {
            await(new CountDownLatch(1));
        }
    }
}
