package io.minos.scenarios.bench.plainstore;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The process of a node: its sockets and threads. */
public final class PlainServer {
    static final int HEARTBEAT_MILLIS = 1_000;
    private static final int TICK_MILLIS = 50;

    private PlainServer() {}

    /** Takes ID DATA HOST PORT PEER-PORT PRIMARY-HOST PRIMARY-PORT. The node with the id 1 is the primary. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> crash(e));
        var node = new PlainNode(new DurableFiles(Path.of(args[1])));
        node.recover();
        InetSocketAddress primary = args[0].equals("1") ? null : address(args[5], args[6]);
        listen(address(args[2], args[4]), node, primary);
        int port = listen(address(args[2], args[3]), node, primary);
        System.out.println("recovered index " + node.index() + ", listening on port " + port);
        while (true) {
            if (primary == null) {
                node.expireLeases();
            } else {
                try (JsonSocket connection = JsonSocket.connect(primary)) {
                    PlainSession.follow(node, connection);
                } catch (IOException e) {
                    // The primary is down or cut off, and the next tick tries again.
                }
            }
            Thread.sleep(TICK_MILLIS);
        }
    }

    /** Ends the process at once, so that no other thread goes on after a failed write. */
    static void crash(Throwable cause) {
        try {
            System.err.print("Exception in thread \"" + Thread.currentThread().getName() + "\" ");
            cause.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static InetSocketAddress address(String host, String port) {
        return new InetSocketAddress(host, Integer.parseInt(port));
    }

    private static int listen(InetSocketAddress address, PlainNode node, @Nullable InetSocketAddress primary)
            throws IOException {
        var server = new ServerSocket();
        server.bind(address, 1_000);
        new Thread(() -> {
                    try {
                        while (true) {
                            Socket socket = server.accept();
                            new Thread(() -> serve(socket, node, primary)).start();
                        }
                    } catch (IOException e) {
                        crash(e);
                    }
                })
                .start();
        return server.getLocalPort();
    }

    private static void serve(Socket socket, PlainNode node, @Nullable InetSocketAddress primary) {
        try (socket;
                var session = new PlainSession(node, new JsonSocket(socket), primary)) {
            while (true) session.serveRequest();
        } catch (IOException | InterruptedException e) {
            // The client is gone.
        }
    }
}
