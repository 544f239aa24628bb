package io.minos.scenarios.run.composer;

import io.minos.nemesis.threads.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes the connections of test commands on to a node, and reports when the node responds to one. The node's own
 * proxy cannot tell them from the connections of Minos. It is thread-safe.
 */
final class CommandRelay implements AutoCloseable {
    private static final int BACKLOG = 1024;
    private static final int BUFFER_BYTES = 16 << 10;

    private final InetSocketAddress node;
    private final Runnable responded;
    private final ServerSocket listener;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /** @param responded is called for bytes from the node that follow bytes from a command, before it gets them */
    CommandRelay(InetSocketAddress node, Runnable responded) throws IOException {
        this.node = node;
        this.responded = responded;
        listener =
                new ServerSocket(0, BACKLOG, isLoopback(node) ? node.getAddress() : InetAddress.getLoopbackAddress());
        Daemons.start("command-relay", this::accept);
    }

    static boolean isLoopback(InetSocketAddress address) {
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                Socket command = listener.accept();
                Daemons.start("command-relay", () -> serve(command));
            }
        } catch (IOException closed) {
            close(); // A command must be refused, and not wait in the backlog.
        }
    }

    private void serve(Socket command) {
        var store = new Socket();
        open.add(command);
        open.add(store);
        try {
            if (listener.isClosed()) {
                return;
            }
            store.connect(node);
            var hasAsked = new AtomicBoolean();
            Thread requests = Daemons.start("command-relay", () -> pass(command, store, () -> hasAsked.set(true)));
            pass(store, command, () -> {
                if (hasAsked.get()) {
                    responded.run();
                }
            });
            requests.join();
        } catch (IOException refused) {
            reset(command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close(command);
            close(store);
            open.remove(command);
            open.remove(store);
        }
    }

    /** An end and a reset each reach the other side as what they are. */
    private static void pass(Socket from, Socket to, Runnable arrived) {
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                arrived.run();
                to.getOutputStream().write(buffer, 0, length);
            }
            to.shutdownOutput();
        } catch (IOException broken) {
            reset(from);
            reset(to);
        }
    }

    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException closed) {
            // The other direction has ended it.
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException ended) {
            // Nothing is left to release.
        }
    }

    @Override
    public void close() {
        close(listener);
        open.forEach(CommandRelay::reset);
    }
}
