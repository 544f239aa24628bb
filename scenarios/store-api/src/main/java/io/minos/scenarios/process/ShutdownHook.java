package io.minos.scenarios.process;

import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a task when the JVM shuts down, unless it is cancelled before. */
public final class ShutdownHook {
    private final Thread thread;
    private final AtomicBoolean pending = new AtomicBoolean(true);

    public ShutdownHook(String name, Runnable task) {
        thread = new Thread(
                () -> {
                    GracePeriod.awaitEnd();
                    if (pending.getAndSet(false)) {
                        task.run();
                    }
                },
                name);
        // Work that goes on in a grace period cleans up after itself, and the JVM takes no further hook.
        if (!GracePeriod.hasBegun()) Runtime.getRuntime().addShutdownHook(thread);
    }

    /** Returns false if it is too late, because the JVM is shutting down and runs the task. */
    public boolean cancel() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
            return true;
        } catch (IllegalStateException shuttingDown) {
            return GracePeriod.hasBegun() && pending.getAndSet(false);
        }
    }
}
