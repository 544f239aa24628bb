package io.minos.nemesis.network.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/** A connected socket that is registered with the loop's selector. */
record SocketConduit(SocketChannel socket, SelectionKey key) implements Conduit {
    @Override
    public void whenReady(Runnable ready) {
        key.attach(ready);
    }

    @Override
    public void want(int operation, boolean wanted) throws IOException {
        try {
            int now = key.interestOps();
            int next = wanted ? now | operation : now & ~operation;
            if (next != now) {
                key.interestOps(next);
            }
        } catch (CancelledKeyException e) {
            throw new IOException("the socket is closed", e);
        }
    }

    @Override
    public int readyOperations() {
        return key.readyOps();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return socket.read(into);
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        socket.write(bytes);
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void resetOnClose() throws IOException {
        socket.setOption(StandardSocketOptions.SO_LINGER, 0);
    }

    @Override
    public void close() {
        EventLoop.closeQuietly(socket);
    }

    @Override
    public InetSocketAddress local() throws IOException {
        return (InetSocketAddress) socket.getLocalAddress();
    }

    @Override
    public InetSocketAddress remote() throws IOException {
        return (InetSocketAddress) socket.getRemoteAddress();
    }
}
