package io.minos.node.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the number of a server's connections, and the memory that their requests and responses hold. At a limit it
 * closes the connection that holds the most or has been idle the longest, and keeps serving the others.
 */
public final class ConnectionLimits extends Handler.Wrapper implements Connection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimits.class);
    /** Jetty's objects for one open request take about this much. */
    private static final int REQUEST_BYTES = 4 << 10;
    /** The buffers of a connection in the middle of its headers take about this much. */
    private static final int CONNECTION_BYTES = 32 << 10;
    /** A buffer that grows with a request can be so many times as large as its content. */
    private static final int BUFFER_GROWTH = 2;

    private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long connectionsMax;
    private final long bytesMax;
    private final Map<EndPoint, ConnectionAccount> accounts = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private long warnedNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

    private ConnectionLimits(Handler handler, long connectionsMax, long bytesMax) {
        super(handler);
        this.connectionsMax = connectionsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * Gives a server that has its connectors this handler, within the limits.
     *
     * @param shareOfFiles of the files that the process may open; the log must always be able to open another
     */
    public static void serve(Server server, Handler handler, double shareOfFiles) {
        long bytesMax = Runtime.getRuntime().maxMemory() / 3;
        var limits = new ConnectionLimits(
                handler, Math.min((long) (shareOfFiles * filesMax()), bytesMax / CONNECTION_BYTES), bytesMax);
        for (Connector connector : server.getConnectors()) connector.addBean(limits, false);
        server.setHandler(limits);
    }

    /** JMX knows this too, but takes long to start. */
    private static long filesMax() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
                if (line.startsWith("Max open files")) return Long.parseLong(line.split(" +", -1)[3]);
            }
        } catch (IOException | NumberFormatException unknown) {
            LOG.debug("the limit on open files is unknown: {}", unknown.toString());
        }
        return Integer.MAX_VALUE;
    }

    private static EndPoint socket(Connection connection) {
        EndPoint endPoint = connection.getEndPoint();
        return endPoint instanceof EndPoint.Wrapper secured ? secured.unwrap() : endPoint;
    }

    /** A socket is opened again with each protocol that it turns out to speak. */
    @Override
    public void onOpened(Connection connection) {
        accounts.computeIfAbsent(socket(connection), socket -> new ConnectionAccount(this::count));
        onClosed(connection); // It may have closed meanwhile.
        if (accounts.size() > connectionsMax) closeIdlest();
    }

    @Override
    public void onClosed(Connection connection) {
        if (!socket(connection).isOpen()) forget(socket(connection));
    }

    private void forget(EndPoint socket) {
        ConnectionAccount account = accounts.remove(socket);
        if (account != null) account.close();
    }

    private void count(long change) {
        if (bytes.addAndGet(change) > bytesMax && change > 0) closeLargest();
    }

    private synchronized void closeLargest() {
        if (bytes.get() <= bytesMax) return;
        accounts.entrySet().stream()
                .max(Comparator.comparingLong(one -> one.getValue().burden()))
                .ifPresent(one -> close(
                        one.getKey(),
                        "unfinished requests and unread responses hold more than " + (bytesMax >> 20)
                                + " MiB, and it holds the most"));
    }

    private synchronized void closeIdlest() {
        // Jetty reports a closed socket later, on another thread.
        accounts.keySet().stream().filter(socket -> !socket.isOpen()).forEach(this::forget);
        if (accounts.size() <= connectionsMax) return;
        // A quiet watch is spared, unless such connections leave newcomers no room.
        boolean spares = 4
                        * accounts.values().stream()
                                .filter(one -> one.served.get() > 0)
                                .count()
                < 3 * connectionsMax;
        accounts.entrySet().stream()
                .filter(one -> !spares || one.getValue().served.get() == 0)
                .map(Map.Entry::getKey)
                .max(Comparator.comparingLong(socket -> ((IdleTimeout) socket).getIdleFor()))
                .ifPresent(
                        socket -> close(socket, "there are more than " + connectionsMax + ", and it is the most idle"));
    }

    private void close(EndPoint socket, String why) {
        if (System.nanoTime() - warnedNanos >= WARNING_INTERVAL_NANOS) {
            warnedNanos = System.nanoTime();
            LOG.warn("closing the connection from {}: {}", socket.getRemoteSocketAddress(), why);
        }
        forget(socket);
        // Failing its requests takes time, and locks that the caller may hold.
        getServer().getThreadPool().execute(() -> socket.close(new EofException(why)));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        ConnectionMetaData connection = request.getConnectionMetaData();
        ConnectionAccount account = accounts.get(socket(connection.getConnection()));
        if (account == null) {
            socket(connection.getConnection()).close();
            callback.failed(new EofException("the connection was closed at a limit"));
            return true;
        }
        if (connection.getAttribute(ConnectionAccount.ATTRIBUTE) == null) {
            connection.setAttribute(ConnectionAccount.ATTRIBUTE, account);
        }
        var counted = new CountedRequest(request, account);
        account.add(REQUEST_BYTES);
        Request.addCompletionListener(request, failure -> counted.complete());
        return super.handle(counted, new CountedResponse(counted, response), callback);
    }

    /** Holds what was read of a request until the next response to it. */
    private static final class CountedRequest extends Request.Wrapper {
        final ConnectionAccount account;
        final AtomicLong read = new AtomicLong();
        private final AtomicBoolean isServed = new AtomicBoolean();

        CountedRequest(Request request, ConnectionAccount account) {
            super(request);
            this.account = account;
        }

        @Override
        public Content.@Nullable Chunk read() {
            Content.Chunk chunk = super.read();
            if (chunk != null && chunk.hasRemaining()) {
                long held = (long) BUFFER_GROWTH * chunk.remaining();
                read.addAndGet(held);
                account.add(held);
            }
            if (chunk != null && chunk.isLast()) markServed();
            return chunk;
        }

        void markServed() {
            if (!isServed.getAndSet(true)) account.served.incrementAndGet();
        }

        void complete() {
            if (isServed.getAndSet(true)) account.served.decrementAndGet();
            account.add(-REQUEST_BYTES - read.getAndSet(0));
        }
    }

    private final class CountedResponse extends Response.Wrapper {
        private final CountedRequest request;

        CountedResponse(CountedRequest request, Response response) {
            super(request, response);
            this.request = request;
        }

        @Override
        public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
            request.markServed();
            // A single response may be as large as the store.
            long held = content == null ? 0 : Math.min(content.capacity(), bytesMax / 2);
            request.account.add(held - request.read.getAndSet(0));
            super.write(
                    last,
                    content,
                    Callback.from(
                            callback.getInvocationType(),
                            () -> {
                                request.account.add(-held);
                                callback.succeeded();
                            },
                            failure -> {
                                request.account.add(-held);
                                callback.failed(failure);
                            }));
        }
    }
}
