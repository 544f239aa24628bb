package io.minos.node.front.internal;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;

/**
 * Evaluates the ranges of one connection and encodes its large responses, one at a time. A client that asks for much
 * therefore occupies one thread, and only its own requests wait. Any thread may use it.
 */
public final class LongTasks {
    /** Only the reads of this service may be dropped. A lock must clean up after a client that has left. */
    public static final String SERVICE = "etcdserverpb.KV";
    /** A response up to this size is encoded by whichever thread has it. */
    public static final int SMALL_BYTES_MAX = 16 << 10;
    private static final String ATTRIBUTE = LongTasks.class.getName();
    /** Each read holds a view of the store. */
    private static final int READS_MAX = 10_000;

    private static final int HUGE_BYTES = 128 << 10;
    /** The huge responses of all connections take turns on half of the processors. */
    private static final Executor HUGE_ENCODERS = Executors.newFixedThreadPool(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2), task -> {
                var thread = new Thread(task, "front-huge");
                thread.setDaemon(true);
                return thread;
            });

    private record Task(Runnable work, Executor threads) {}

    private final Executor threads;
    private final EndPoint socket;
    private final Queue<Task> encodings = new ArrayDeque<>();
    private final Queue<Task> reads = new ArrayDeque<>();
    private boolean running;

    private LongTasks(Executor threads, EndPoint socket) {
        this.threads = threads;
        this.socket = socket;
    }

    public static LongTasks of(ConnectionMetaData connection) {
        if (connection.getAttribute(ATTRIBUTE) instanceof LongTasks known) return known;
        var tasks = new LongTasks(connection.getConnector().getExecutor(), connection.getConnection().getEndPoint());
        connection.setAttribute(ATTRIBUTE, tasks);
        return tasks;
    }

    /** Runs before all reads, so that their results do not pile up. */
    public synchronized void encode(Runnable task, long bytes) {
        encodings.add(new Task(task, bytes < HUGE_BYTES ? threads : HUGE_ENCODERS));
        start();
    }

    /**
     * The task never runs if the connection closes first.
     *
     * @throws RejectedExecutionException if too many reads wait
     */
    public synchronized void read(Runnable task) {
        if (reads.size() >= READS_MAX) throw new RejectedExecutionException("too many reads wait");
        reads.add(new Task(task, threads));
        start();
    }

    private void start() {
        if (!socket.isOpen()) reads.clear();
        if (running || (encodings.isEmpty() && reads.isEmpty())) return;
        Task next = encodings.isEmpty() ? reads.remove() : encodings.remove();
        running = true;
        try {
            next.threads().execute(() -> run(next.work()));
        } catch (RejectedExecutionException stopped) {
            socket.close(stopped);
        }
    }

    /** Gives the thread back after each task, so that connections take turns if threads are scarce. */
    private void run(Runnable task) {
        try {
            task.run();
        } finally {
            synchronized (this) {
                running = false;
                start();
            }
        }
    }
}
