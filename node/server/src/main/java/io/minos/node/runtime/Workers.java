package io.minos.node.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The threads that do what a node's loop does not wait for. What breaks on one of them is told to the node. */
final class Workers implements AutoCloseable {
    /** Each holds on to a view of the store. */
    private static final int LONG_READS_WAITING_MAX = 10_000;

    private final Consumer<Throwable> failed;
    private final List<ScheduledExecutorService> repeated = new ArrayList<>();

    // bounded by what others are bound by: the calls there are, the windows of streams, one snapshot after the other
    final ExecutorService replies = executor("replies", 1, Integer.MAX_VALUE);
    final ExecutorService events = executor("events", 1, Integer.MAX_VALUE);
    final ExecutorService snapshots = executor("snapshots", 1, Integer.MAX_VALUE);
    final ExecutorService longReads = executor("reads", 2, LONG_READS_WAITING_MAX);
    final ExecutorService passwords = executor("passwords", 1, Integer.MAX_VALUE);

    Workers(Consumer<Throwable> failed) {
        this.failed = failed;
    }

    /** On a thread of its own, the next time {@code interval} after the last. */
    void every(String name, Duration first, Duration interval, Runnable work) {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(threadsWork -> daemon(threadsWork, name));
        repeated.add(thread);
        thread.scheduleWithFixedDelay(guarded(work), first.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    void once(String name, Runnable work) {
        daemon(guarded(work), name).start();
    }

    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (Throwable broken) {
                failed.accept(broken);
            }
        };
    }

    private ExecutorService executor(String name, int threads, int waitingMax) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                work -> daemon(work, name)) {
            @Override
            public void execute(Runnable work) {
                super.execute(guarded(work));
            }
        };
    }

    private static Thread daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** What is repeated stops now. The rest is done to its end: an interrupt would close a snapshot's file. */
    @Override
    public void close() {
        repeated.forEach(ExecutorService::shutdownNow);
        List.of(replies, events, snapshots, longReads, passwords).forEach(ExecutorService::shutdown);
    }
}
