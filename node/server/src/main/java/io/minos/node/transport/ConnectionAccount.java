package io.minos.node.transport;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.eclipse.jetty.server.Request;

/** The memory that one connection makes the node hold. Any thread may use it. */
public final class ConnectionAccount {
    static final String ATTRIBUTE = ConnectionAccount.class.getName();

    private static final int LITTLE_BYTES = 16 << 10;
    private static final long HELD_MILLIS_MAX = 1_000;

    private final LongConsumer total;
    private long bytes;
    private long heldSinceNanos;
    private boolean closed;
    /** The open requests that have arrived whole or have begun to get a response, such as watches and locks. */
    final AtomicInteger served = new AtomicInteger();

    /** @param total receives each change */
    ConnectionAccount(LongConsumer total) {
        this.total = total;
    }

    /** Returns the account that {@link ConnectionLimits} keeps for the request's connection. */
    public static ConnectionAccount of(Request request) {
        return request.getConnectionMetaData().getAttribute(ATTRIBUTE) instanceof ConnectionAccount account
                ? account
                : new ConnectionAccount(change -> {});
    }

    /** @param change negative for memory that is free again */
    public void add(long change) {
        synchronized (this) {
            if (closed) return;
            if (change < 0 || bytes <= LITTLE_BYTES) heldSinceNanos = System.nanoTime();
            bytes += change;
        }
        total.accept(change);
    }

    public synchronized long bytes() {
        return bytes;
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Weighs the bytes by the time since any were freed, so that a response which is being read counts for little. */
    synchronized long burden() {
        long heldMillis = bytes <= LITTLE_BYTES ? 0 : (System.nanoTime() - heldSinceNanos) / 1_000_000;
        return bytes * (1 + Math.min(heldMillis, HELD_MILLIS_MAX));
    }

    /** Gives everything back, so that a request which never completes leaves nothing behind. */
    void close() {
        long held;
        synchronized (this) {
            held = bytes;
            bytes = 0;
            closed = true;
        }
        total.accept(-held);
    }
}
