package io.minos.node.transport.internal;

import java.util.function.LongConsumer;
import org.eclipse.jetty.server.Request;

/** The memory that one connection makes the node hold. Any thread may use it. */
public final class ConnectionAccount {
    static final String ATTRIBUTE = ConnectionAccount.class.getName();

    private final LongConsumer total;
    private long bytes;
    private boolean closed;

    /** @param total receives each change */
    ConnectionAccount(LongConsumer total) {
        this.total = total;
    }

    /** Returns the account that {@link ConnectionLimits} keeps for the request's connection. */
    public static ConnectionAccount of(Request request) {
        return request.getConnectionMetaData().getAttribute(ATTRIBUTE) instanceof ConnectionAccount account ? account
                : new ConnectionAccount(change -> { });
    }

    /** @param change negative for memory that is free again */
    public void add(long change) {
        synchronized (this) {
            if (closed) return;
            bytes += change;
        }
        total.accept(change);
    }

    public synchronized long bytes() {
        return bytes;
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
