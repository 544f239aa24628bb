package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.map;
import static io.minos.scenarios.bench.plainstore.PlainJson.object;
import static io.minos.scenarios.bench.plainstore.PlainJson.string;
import static io.minos.scenarios.bench.plainstore.RequestRefused.INDETERMINATE;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves one connection of a client or a replica. */
final class PlainSession implements Closeable {
    private final PlainNode node;
    private final JsonSocket client;
    /** Null on the primary itself. */
    private final @Nullable InetSocketAddress primary;

    private @Nullable JsonSocket upstream;

    PlainSession(PlainNode node, JsonSocket client, @Nullable InetSocketAddress primary) {
        this.node = node;
        this.client = client;
        this.primary = primary;
    }

    void serveRequest() throws IOException, InterruptedException {
        Map<String, Object> message = client.receive();
        Map<String, Object> request = map(message.get("body"));
        Map<String, Object> response = object("type", request.get("type") + "_ok");
        try {
            switch (string(request.get("type"))) {
                case "follow" -> feed((Long) request.get("index"));
                case "watch" -> watch(message, string(request.get("prefix")));
                case "index" -> response.put("value", node.index());
                case "checkpoint" -> node.checkpoint();
                case "read", "balances", "list", "poll" -> read(request, response);
                default -> write(request, response);
            }
        } catch (RequestRefused e) {
            response = e.response();
        }
        respond(message, response);
    }

    private void read(Map<String, Object> request, Map<String, Object> response)
            throws IOException, InterruptedException, RequestRefused {
        catchUp();
        node.perform(request, response);
    }

    private void write(Map<String, Object> request, Map<String, Object> response) throws IOException, RequestRefused {
        if (primary == null) {
            node.perform(request, response);
        } else {
            response.putAll(askPrimary(request));
        }
    }

    private void catchUp() throws IOException, InterruptedException, RequestRefused {
        if (primary == null) return;
        long committed = (Long) askPrimary(object("type", "index")).get("value");
        if (!node.await(committed)) throw new RequestRefused(INDETERMINATE);
    }

    private Map<String, Object> askPrimary(Map<String, Object> request) throws IOException, RequestRefused {
        try {
            if (upstream == null) upstream = JsonSocket.connect(primary);
            return upstream.call(request);
        } catch (IOException e) {
            close(); // A late response must not be taken for that of the next request.
            throw new RequestRefused(INDETERMINATE);
        }
    }

    private void watch(Map<String, Object> message, String prefix)
            throws IOException, InterruptedException, RequestRefused {
        BlockingQueue<Map<String, Object>> events = new LinkedBlockingQueue<>();
        catchUp();
        node.watch(events, prefix);
        try (Closeable registration = () -> node.unwatch(events)) {
            respond(message, object("type", "watch_ok"));
            while (node.isWatching(events)) {
                Map<String, Object> event = events.poll(PlainServer.HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
                client.send(event == null ? object() : envelope(message, event));
            }
        }
        throw new EOFException("a snapshot has ended the watch");
    }

    /** The primary's side of replication. */
    private void feed(long from) throws IOException, InterruptedException {
        long sent = from;
        while (true) {
            Map<String, Object> update = node.updateAfter(sent);
            client.send(update);
            if (!update.isEmpty()) sent = (Long) update.get("index");
        }
    }

    /** The replica's side of replication. */
    static void follow(PlainNode node, JsonSocket primary) throws IOException {
        primary.send(object("body", object("type", "follow", "index", node.index())));
        while (true) {
            Map<String, Object> update = primary.receive();
            if (!update.isEmpty()) node.accept(update);
        }
    }

    private void respond(Map<String, Object> message, Map<String, Object> response) throws IOException {
        response.put("in_reply_to", map(message.get("body")).get("msg_id"));
        client.send(envelope(message, response));
    }

    private static Map<String, Object> envelope(Map<String, Object> message, Map<String, Object> body) {
        return object("src", message.get("dest"), "dest", message.get("src"), "body", body);
    }

    @Override
    public void close() throws IOException {
        if (upstream != null) upstream.close();
        upstream = null;
    }
}
