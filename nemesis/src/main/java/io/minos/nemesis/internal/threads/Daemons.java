package io.minos.nemesis.internal.threads;

import java.util.concurrent.ThreadFactory;

/** Creates threads that do not keep the JVM from ending. */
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
}
