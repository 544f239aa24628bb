package io.minos.node.front.grpc;

import io.minos.node.front.LongTasks;
import io.minos.node.rounds.Round;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;
import org.eclipse.jetty.server.ConnectionMetaData;

/**
 * Where what goes out over one connection is encoded and handed over to be written. Jetty writes at once what is handed over
 * while it writes nothing else, a system call for each answer; what is handed over before a write is told to be done
 * leaves together with all that follows. So the answers that came meanwhile are handed over just then.
 */
final class Answering implements Executor {
    private static final String ATTRIBUTE = Answering.class.getName();
    /** At a time, while what was written before waits for its end. */
    private static final int TASKS_MAX = 64;
    /** A thread that other connections need leaves the rest of the tasks after this time. */
    private static final long TURN_NANOS = 1_000_000;

    private final Executor threads;
    private final ObjLongConsumer<Runnable> longTasks;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean coming = new AtomicBoolean();

    Answering(Executor threads, ObjLongConsumer<Runnable> longTasks) {
        this.threads = threads;
        this.longTasks = longTasks;
    }

    /** Should two calls be the first at a time, a connection has two of them, and is none the worse for it. */
    static Answering over(ConnectionMetaData connection, Executor threads) {
        if (connection.getAttribute(ATTRIBUTE) instanceof Answering known) {
            return known;
        }
        Answering fresh = new Answering(threads, LongTasks.of(connection)::encode);
        connection.setAttribute(ATTRIBUTE, fresh);
        return fresh;
    }

    /** Tasks are of different calls: they may run in any order, and side by side. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (coming.compareAndSet(false, true) && !Round.defer(this::comeForAll)) {
            threads.execute(this::comeForAll);
        }
    }

    /** Called by a task that is about to encode so many bytes. Much is left to the pool, since the task may be on a selector's thread. */
    void encode(long bytes, Runnable encoding) {
        if (bytes <= LongTasks.SMALL_BYTES_MAX) {
            encoding.run();
        } else {
            longTasks.accept(encoding, bytes);
        }
    }

    private void comeForAll() {
        coming.set(false); // who adds a task from here on is seen below, or sends another thread
        long startNanos = System.nanoTime();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            if (System.nanoTime() - startNanos > TURN_NANOS && !tasks.isEmpty()) {
                longTasks.accept(this::comeForAll, 0);
                return;
            }
        }
    }

    /** To be called when a write over this connection is told to be done. */
    void handOver() {
        for (int i = 0; i < TASKS_MAX; i++) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            task.run();
        }
    }
}
