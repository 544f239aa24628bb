package io.minos.nemesis.network.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;

/**
 * One end of a connection that begins and ends on the same loop, and so needs no system calls. It behaves as a TCP
 * socket on Linux does (PipeEndTest runs against both):
 *
 * <ul>
 *   <li>The writer has to wait while the reader's buffer is full.
 *   <li>What has arrived can be read before an end or a reset.
 *   <li>Closing with unread bytes resets the connection.
 *   <li>The first write to a closed end is lost silently, and the next one fails.
 * </ul>
 */
final class PipeEnd implements Conduit {
    private static final int BUFFER_BYTES = 256 * 1024;

    private final EventLoop loop;
    private final InetSocketAddress address;
    private final ArrayDeque<ByteBuffer> arrived = new ArrayDeque<>();
    private PipeEnd other = this;
    private Runnable ready = () -> {};
    private int arrivedBytes;
    private int wantedOperations;
    private boolean scheduled;
    private boolean inputEnded;
    private boolean resetPending;
    private boolean writesFail;
    private boolean resetsOnClose;
    private boolean closed;

    /** @param address the listener's, which stands for both ends */
    PipeEnd(EventLoop loop, InetSocketAddress address) {
        this.loop = loop;
        this.address = address;
    }

    /** Creates the other end. */
    PipeEnd connect() {
        other = new PipeEnd(loop, address);
        other.other = this;
        return other;
    }

    @Override
    public void whenReady(Runnable callback) {
        ready = callback;
    }

    @Override
    public void want(int operation, boolean wanted) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        wantedOperations = wanted ? wantedOperations | operation : wantedOperations & ~operation;
        scheduleIfReady();
    }

    @Override
    public int readyOperations() {
        boolean readable = arrivedBytes > 0 || inputEnded;
        boolean writable = other.arrivedBytes < BUFFER_BYTES;
        return wantedOperations & ((readable ? SelectionKey.OP_READ : 0) | (writable ? SelectionKey.OP_WRITE : 0));
    }

    /** The wire is never called back from within a call of the other end, just as with a socket. */
    private void scheduleIfReady() {
        if (!scheduled && readyOperations() != 0) {
            scheduled = true;
            loop.schedule(this);
        }
    }

    /** Called by the loop, once for each time that this end was scheduled. */
    void dispatch() {
        scheduled = false;
        ready.run();
        scheduleIfReady();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (arrivedBytes == 0 && resetPending) {
            resetPending = false;
            throw new SocketException("Connection reset");
        }
        if (arrivedBytes == 0) {
            return inputEnded ? -1 : 0;
        }
        int count = 0;
        while (into.hasRemaining() && !arrived.isEmpty()) {
            ByteBuffer first = arrived.element();
            int part = Math.min(first.remaining(), into.remaining());
            into.put(first.array(), first.position(), part);
            first.position(first.position() + part);
            count += part;
            if (!first.hasRemaining()) {
                arrived.remove();
            }
        }
        arrivedBytes -= count;
        other.scheduleIfReady();
        return count;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        if (writesFail) {
            throw new SocketException("Broken pipe");
        }
        byte[] taken = new byte[Math.min(bytes.remaining(), BUFFER_BYTES - other.arrivedBytes)];
        bytes.get(taken);
        if (other.closed) {
            writesFail = true;
        } else if (taken.length > 0) {
            other.arrived.add(ByteBuffer.wrap(taken));
            other.arrivedBytes += taken.length;
            other.scheduleIfReady();
        }
    }

    @Override
    public void shutdownOutput() {
        writesFail = true;
        other.inputEnded = true;
        other.scheduleIfReady();
    }

    @Override
    public void resetOnClose() {
        resetsOnClose = true;
    }

    @Override
    public void close() {
        if (resetsOnClose || arrivedBytes > 0) {
            other.resetPending = !other.inputEnded;
            other.writesFail = true;
        }
        closed = true;
        wantedOperations = 0;
        arrived.clear();
        arrivedBytes = 0;
        shutdownOutput();
    }

    @Override
    public InetSocketAddress local() {
        return address;
    }

    @Override
    public InetSocketAddress remote() {
        return address;
    }
}
