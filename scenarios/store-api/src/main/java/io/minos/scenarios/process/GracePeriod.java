package io.minos.scenarios.process;

import io.minos.nemesis.threads.Daemons;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets work end in order when the JVM shuts down, as after Ctrl-C. Every {@link ShutdownHook} waits until all periods
 * are closed. The JVM starts all hooks at once, and a history in which they killed the nodes or deleted the keys would
 * show violations that are not the store's. Thread-safe.
 */
public final class GracePeriod implements AutoCloseable {
    /** This outlasts a wait for recovery that has just begun. */
    private static final long SECONDS_MAX = 90;

    private static final Set<GracePeriod> OPEN = new HashSet<>();
    private static final CompletableFuture<Boolean> ALL_CLOSED = new CompletableFuture<>();
    private static Optional<Runnable> owner = Optional.empty();
    private static volatile boolean begun;

    private final Runnable stop;

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(GracePeriod::awaitEnd, "grace-period"));
        } catch (IllegalStateException shuttingDown) {
            ALL_CLOSED.complete(true);
        }
    }

    private GracePeriod(Runnable stop) {
        this.stop = stop;
    }

    /** @param stop asks the work to end; it is called on a thread of its own when the shutdown begins */
    public static synchronized GracePeriod open(Runnable stop) {
        var period = new GracePeriod(stop);
        OPEN.add(period);
        if (begun) Daemons.start("stop", stop);
        return period;
    }

    /** Opens a period for work that watches {@link #hasBegun}. */
    public static GracePeriod open() {
        return open(() -> {});
    }

    /**
     * Makes a shutdown that has found an open period wait until the caller halts the JVM with its exit code.
     *
     * @param announcement tells the user that such a shutdown has begun
     */
    public static synchronized void extendToExit(Runnable announcement) {
        owner = Optional.of(announcement);
    }

    /** Returns whether the JVM is shutting down, and waits for the open periods. */
    public static boolean hasBegun() {
        return begun;
    }

    static void awaitEnd() {
        begin();
        ALL_CLOSED.completeOnTimeout(false, SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    /** The first hook decides for all. */
    private static synchronized void begin() {
        if (begun || ALL_CLOSED.isDone()) return;
        if (OPEN.isEmpty()) {
            ALL_CLOSED.complete(true);
        } else {
            begun = true;
            owner.ifPresent(announcement -> Daemons.start("announcement", announcement));
            OPEN.forEach(period -> Daemons.start("stop", period.stop));
        }
    }

    @Override
    public void close() {
        synchronized (GracePeriod.class) {
            OPEN.remove(this);
            if (begun && OPEN.isEmpty() && owner.isEmpty()) ALL_CLOSED.complete(true);
        }
    }
}
