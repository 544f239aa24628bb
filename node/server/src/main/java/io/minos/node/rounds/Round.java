package io.minos.node.rounds;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The work of a thread between two waits, such as a selector's between two selects.
 *
 * <p>Waking a thread costs more than most steps of a request. Code that would wake one first tries to {@link #defer} its
 * task to the end of the current round. The task then runs on the same thread, with no lock held, and once for everything
 * that arrived in the round.
 *
 * <p>A deferred task must neither block nor take long. A round that has spent {@link #BUDGET_NANOS} on deferred tasks
 * accepts no more, so a busy node spreads its work over its threads and keeps reading its sockets.
 */
public final class Round {
    private static final long BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final ThreadLocal<@Nullable Round> CURRENT = new ThreadLocal<>();

    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();
    private @Nullable Thread owner;

    /** Returns false if the current thread is in no round that accepts tasks; the caller must then wake another thread. */
    public static boolean defer(Runnable task) {
        Round round = CURRENT.get();
        return round != null && round.add(task);
    }

    private synchronized boolean add(Runnable task) {
        if (owner != Thread.currentThread()) {
            return false;
        }
        if (deferred.peekLast() != task) {
            deferred.add(task);
        }
        return true;
    }

    /** Begins a round on the current thread. */
    public synchronized void begin() {
        owner = Thread.currentThread();
        CURRENT.set(this);
    }

    /** Runs the deferred tasks in order. The thread need not be the one that began: Jetty may replace a selector's thread. */
    public void end() {
        begin();
        long start = System.nanoTime();
        for (Runnable task = next(start); task != null; task = next(start)) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable next(long startNanos) {
        if (deferred.isEmpty() || System.nanoTime() - startNanos > BUDGET_NANOS) {
            owner = null;
        }
        return deferred.poll();
    }
}
