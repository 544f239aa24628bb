package io.minos.node.front;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/**
 * Evaluates the ranges of one connection, checks its passwords and encodes its large responses, one at a time. A client
 * that asks for much therefore occupies one thread, and only its own requests wait. Any thread may use it.
 */
public final class LongTasks {
    /** A response up to this size is encoded by whichever thread has it. */
    public static final int SMALL_BYTES_MAX = 16 << 10;

    private static final String ATTRIBUTE = LongTasks.class.getName();
    /** Each read holds a view of the store. */
    private static final int READS_MAX = 10_000;

    private static final int HUGE_BYTES = 128 << 10;
    /** The huge responses of all connections take turns on half of the processors, and so do their passwords. */
    private static final Executor HUGE_ENCODERS = halfOfProcessors("front-huge");

    private static final Executor HASHERS = halfOfProcessors("front-passwords");

    private record Task(Runnable work, Executor threads) {}

    private final Executor threads;
    private final EndPoint socket;
    private final Queue<Task> encodings = new ArrayDeque<>();
    private final Queue<Task> reads = new ArrayDeque<>();
    private boolean running;
    /**
     * The reads that wait behind a huge response are likely to be huge too. This holds until none waits, because the
     * next read often starts before another thread has weighed the last response.
     */
    private boolean lastWasHuge;

    private LongTasks(Executor threads, EndPoint socket) {
        this.threads = threads;
        this.socket = socket;
    }

    private static Executor halfOfProcessors(String name) {
        return Executors.newFixedThreadPool(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), task -> {
            var thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    public static LongTasks of(ConnectionMetaData connection) {
        if (connection.getAttribute(ATTRIBUTE) instanceof LongTasks known) return known;
        var tasks = new LongTasks(
                connection.getConnector().getExecutor(),
                connection.getConnection().getEndPoint());
        connection.setAttribute(ATTRIBUTE, tasks);
        return tasks;
    }

    /**
     * Returns the backend for a call of this service. The tasks of other services than these two must not be dropped,
     * because a lock cleans up after a client that has left.
     */
    public Backend confine(Backend backend, String service, Request request) {
        if (service.equals("etcdserverpb.KV")) return backend.readingOn(task -> read(task, threads));
        if (!service.equals("etcdserverpb.Auth")) return backend;
        // Clients repeat a login that has timed out, so the queue would never drain if the old one still cost its time.
        var isOver = new AtomicBoolean();
        Request.addCompletionListener(request, failure -> isOver.set(true));
        return backend.readingOn(task -> read(
                () -> {
                    if (!isOver.get()) task.run();
                },
                HASHERS));
    }

    /** Runs before all reads, so that their results do not pile up. */
    public synchronized void encode(Runnable task, long bytes) {
        lastWasHuge |= bytes >= HUGE_BYTES;
        encodings.add(new Task(task, bytes < HUGE_BYTES ? threads : HUGE_ENCODERS));
        start();
    }

    /**
     * The task never runs if the connection closes first.
     *
     * @throws RejectedExecutionException if too many reads wait
     */
    private synchronized void read(Runnable task, Executor executor) {
        if (reads.size() >= READS_MAX) throw new RejectedExecutionException("too many reads wait");
        reads.add(new Task(task, executor));
        start();
    }

    private void start() {
        if (!socket.isOpen()) reads.clear();
        if (running || (encodings.isEmpty() && reads.isEmpty())) return;
        Task next = encodings.isEmpty() ? nextRead() : encodings.remove();
        running = true;
        try {
            next.threads().execute(() -> run(next.work()));
        } catch (RejectedExecutionException stopped) {
            socket.close(stopped);
        }
    }

    private Task nextRead() {
        Task read = reads.remove();
        boolean isLikelyHuge = lastWasHuge && read.threads().equals(threads);
        lastWasHuge &= !reads.isEmpty();
        return isLikelyHuge ? new Task(read.work(), HUGE_ENCODERS) : read;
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
