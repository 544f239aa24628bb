package io.minos.scenarios.cluster.node;

import io.minos.nemesis.process.Placeholders;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.profile.NodeQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;

/** Performs a profile's {@link NodeQuery} at a node, past all network faults. */
final class NodeQueries {

    static final Duration COMMAND_WITHIN = Duration.ofSeconds(30);
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int BYTES_MAX = 16 << 20;
    private static final int QUIET_MILLIS = 250;

    private NodeQueries() {}

    static String ask(RunningNode node, NodeQuery query) throws IOException {
        try {
            return node.access().during(() -> {
                try {
                    return perform(node, query);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String perform(RunningNode node, NodeQuery query) throws IOException {
        NodePlace place = node.place();
        if (query.peerPort() > place.peerPorts().size()) {
            throw new IOException("the node has no peer port " + query.peerPort());
        }
        InetSocketAddress at =
                query.peerPort() == 0 ? place.client() : place.peerPorts().get(query.peerPort() - 1);
        String host = at.isUnresolved() ? at.getHostString() : at.getAddress().getHostAddress();
        String pid = Long.toString(node.pid());
        return switch (query.method()) {
            case HTTP -> get(place, host, at.getPort(), query.argument());
            case SEND -> send(new InetSocketAddress(host, at.getPort()), query.argument());
            case SIGNAL -> signal(node, query.argument(), pid);
            case COMMAND ->
                node.host()
                        .run(
                                COMMAND_WITHIN,
                                Placeholders.filledScript(
                                        query.argument(),
                                        Map.of(
                                                "name",
                                                List.of(node.name()),
                                                "pid",
                                                List.of(pid),
                                                "host",
                                                List.of(host),
                                                "port",
                                                List.of(Integer.toString(at.getPort())),
                                                "data",
                                                List.of(node.data().toString()))));
        };
    }

    private static String get(NodePlace place, String host, int port, String path) throws IOException {
        URI page = URI.create((place.tls().isPresent() ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":" + port + path);
        var connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(
                    place.tls().orElseThrow().clients().named("").getSocketFactory());
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Connection", "close"); // An idle connection would count as the node's.
        connection.setRequestProperty("Accept", "*/*");
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("GET " + path + " has the status " + connection.getResponseCode());
            }
            return read(connection.getInputStream());
        } finally {
            connection.disconnect();
        }
    }

    private static String send(InetSocketAddress address, String text) throws IOException {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return read(socket.getInputStream());
        }
    }

    /** Sends a signal to one of the node's processes, and returns what the node logs until it falls silent. */
    static String signal(RunningNode node, String signal, String pid) throws IOException {
        long before = Files.size(node.log());
        node.host().run("kill -s \"$1\" \"$2\"", signal, pid);
        long size = before;
        for (int waited = 0; waited < TIMEOUT_MILLIS; waited += QUIET_MILLIS) {
            Waits.sleep(QUIET_MILLIS);
            if (size > before && size == Files.size(node.log())) break;
            size = Files.size(node.log());
        }
        try (InputStream log = Files.newInputStream(node.log())) {
            log.skipNBytes(before);
            return read(log);
        }
    }

    private static String read(InputStream in) throws IOException {
        Deadline deadline = Deadline.after(COMMAND_WITHIN);
        var text = new ByteArrayOutputStream();
        byte[] buffer = new byte[1 << 16];
        while (text.size() < BYTES_MAX && !deadline.hasPassed()) {
            int count = in.read(buffer);
            if (count < 0) break;
            text.write(buffer, 0, count);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
