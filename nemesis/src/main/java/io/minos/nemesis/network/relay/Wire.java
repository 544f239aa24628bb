package io.minos.nemesis.network.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection on the loop. At most one {@link Reader} reads from it and at most one {@link Flow} writes to it; both
 * learn when it closes. Nothing is read before there is a reader, so what a peer sends waits in the kernel until the other end
 * is connected.
 */
public final class Wire {
    /** Told what comes in. */
    public interface Reader {
        void received(byte[] bytes);

        /** The other end sent its last byte, or this wire was closed. */
        void sourceEnded();

        /** The connection was reset. */
        default void sourceBroke() {
            sourceEnded();
        }
    }

    private final EventLoop loop;
    private final Conduit conduit;
    private @Nullable Reader reader;
    private @Nullable Flow writer;
    private @Nullable ByteBuffer unsent;
    private boolean closed;

    Wire(EventLoop loop, Conduit conduit) {
        this.loop = loop;
        this.conduit = conduit;
        conduit.whenReady(this::ready);
    }

    /** The other end. */
    public InetSocketAddress remote() throws IOException {
        return conduit.remote();
    }

    public InetSocketAddress local() throws IOException {
        return conduit.local();
    }

    public boolean closed() {
        return closed;
    }

    /** Makes {@link #close} a reset: what is unsent is discarded and the other end sees an error, not an end. */
    public void resetOnClose() {
        try {
            conduit.resetOnClose();
        } catch (IOException e) {
            close();
        }
    }

    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        conduit.close();
        if (reader != null) {
            reader.sourceEnded();
        }
        if (writer != null) {
            writer.destinationBroke();
        }
    }

    /** Hands what comes in to {@code next} from now on, instead of the reader before; nothing comes unless {@link #wantRead}. */
    public void readBy(Reader next) {
        reader = next;
    }

    void writtenBy(Flow flow) {
        writer = flow;
    }

    /** Sends an end after all that was written; reading goes on. */
    void shutdownOutput() {
        try {
            conduit.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    public void wantRead(boolean wanted) {
        interest(SelectionKey.OP_READ, wanted);
    }

    /** True when all that was written has gone to the kernel. */
    boolean idle() {
        return unsent == null;
    }

    /** Only when all written before has gone to the kernel, as it has on a new wire. */
    public void write(ByteBuffer bytes) {
        unsent = bytes;
        flush();
    }

    private void flush() {
        if (unsent == null || closed) {
            return;
        }
        try {
            conduit.write(unsent);
        } catch (IOException e) {
            close();
            return;
        }
        if (!unsent.hasRemaining()) {
            unsent = null;
        }
        interest(SelectionKey.OP_WRITE, unsent != null);
    }

    private void interest(int operation, boolean wanted) {
        try {
            conduit.want(operation, wanted);
        } catch (IOException e) {
            close();
        }
    }

    /** Called when the conduit is ready. */
    private void ready() {
        if (closed) {
            return;
        }
        int ready = conduit.readyOperations();
        if ((ready & SelectionKey.OP_WRITE) != 0) {
            flush();
            if (unsent == null && writer != null) {
                writer.pump();
            }
        }
        if ((ready & SelectionKey.OP_READ) != 0 && !closed) {
            read();
        }
    }

    private void read() {
        ByteBuffer buffer = loop.readBuffer();
        int count;
        try {
            count = conduit.read(buffer);
        } catch (IOException e) {
            if (reader != null) {
                reader.sourceBroke();
            }
            return;
        }
        if (reader == null || count == 0) {
            return;
        }
        if (count < 0) {
            reader.sourceEnded();
            return;
        }
        byte[] bytes = new byte[count];
        buffer.flip().get(bytes);
        reader.received(bytes);
    }
}
