package io.minos.nemesis.network.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;

/** What a {@link Wire} reads from and writes to: a socket, or one end of a pipe in memory. No call blocks. */
interface Conduit {
    /** Sets who is called, on the loop, whenever an operation that is {@linkplain #want wanted} is possible. */
    void whenReady(Runnable ready);

    /**
     * @param operation {@link SelectionKey#OP_READ} or {@link SelectionKey#OP_WRITE}
     * @throws IOException if it is closed
     */
    void want(int operation, boolean wanted) throws IOException;

    /** Returns the wanted operations that are possible. */
    int readyOperations();

    /**
     * Returns the number of bytes read, or -1 after the other end's last byte.
     *
     * @throws IOException if the connection was reset
     */
    int read(ByteBuffer into) throws IOException;

    /** Takes as many bytes as there is room for. */
    void write(ByteBuffer bytes) throws IOException;

    void shutdownOutput() throws IOException;

    void resetOnClose() throws IOException;

    void close();

    InetSocketAddress local() throws IOException;

    InetSocketAddress remote() throws IOException;
}
