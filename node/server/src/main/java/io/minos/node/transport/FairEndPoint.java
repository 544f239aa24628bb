package io.minos.node.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * A socket that is read in turns. Jetty reads a socket until it is empty, and the selector's thread handles the
 * requests, so a client that never stops sending would keep that thread. After a turn this socket seems empty until
 * it is selected again, which is after the other sockets have had their turns.
 */
public class FairEndPoint extends SocketChannelEndPoint {
    private static final long TURN_NANOS = TimeUnit.MICROSECONDS.toNanos(300);
    /** A reader that polls is never selected. */
    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int READ_BYTES_MIN = 128;
    private static final int READ_BYTES_FIRST = 1 << 10;
    private static final int READ_BYTES_MAX = 64 << 10;

    private volatile boolean inTurn;
    private long turnNanos;
    private long readNanos;
    /** A buffer may hold a thousand requests, so a read takes only as much as this client's turns have sufficed for. */
    private int readBytes = READ_BYTES_FIRST;

    private int lastFilled;

    public FairEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler) {
        super(channel, selector, key, scheduler);
    }

    @Override
    public Runnable onSelected() {
        inTurn = false;
        return super.onSelected();
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        long now = System.nanoTime();
        if (lastFilled >= Math.min(readBytes, READ_BYTES_FIRST)) {
            long fitting = lastFilled * TURN_NANOS / Math.max(1, now - readNanos);
            readBytes = (int) Math.max(READ_BYTES_MIN, Math.min(fitting, Math.min(4L * readBytes, READ_BYTES_MAX)));
        }
        if (lastFilled > 0) readNanos = now;
        lastFilled = 0;
        if (!inTurn || now - readNanos > WAIT_NANOS_MAX) {
            turnNanos = now;
        } else if (now - turnNanos > TURN_NANOS && isOpen() && !isInputShutdown()) {
            return 0;
        }
        lastFilled = fillAtMost(readBytes, buffer);
        readNanos = System.nanoTime();
        inTurn = lastFilled > 0;
        return lastFilled;
    }

    private int fillAtMost(int bytes, ByteBuffer buffer) throws IOException {
        int start = BufferUtil.flipToFill(buffer);
        try {
            int filled = super.fill(buffer.slice(buffer.position(), Math.min(bytes, buffer.remaining()))
                    .limit(0));
            buffer.position(buffer.position() + Math.max(0, filled));
            return filled;
        } finally {
            BufferUtil.flipToFlush(buffer, start);
        }
    }
}
