package io.minos.nemesis.threads;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;

/**
 * Creates threads that do not keep the JVM from ending. Whatever waits needs one of these: on two processors, Java's
 * common pool has a single thread, which all its users share.
 */
public final class Daemons {
    private Daemons() {}

    /** Returns a factory whose threads all have this name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs the task on a new thread, and returns that thread. */
    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }

    /** Runs the action once the process has ended. {@link Process#onExit} would do that in the common pool. */
    public static void afterExit(Process process, Runnable action) {
        start("process-exit", () -> {
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                throw new IllegalStateException("no other thread knows this one", e);
            }
            action.run();
        });
    }

    /** A static initializer may wait for this. It must not wait for its own class's lambda on another thread. */
    public static CompletableFuture<Integer> exitStatus(Process process) {
        var status = new CompletableFuture<Integer>();
        afterExit(process, () -> status.complete(process.exitValue()));
        return status;
    }

    /** Runs each task on a thread of its own, and waits for all, even if interrupted. It throws the first failure. */
    public static void runSideBySide(String name, List<Runnable> tasks) {
        try {
            CompletableFuture.allOf(tasks.stream()
                            .map(task -> CompletableFuture.runAsync(task, own -> start(name, own)))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
