package io.minos.node.load;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** The ways in which a client can take more than its share. One that is disconnected begins again. */
enum BadClient {
    UNREAD_RESPONSES,
    UNREAD_WATCHES,
    UNREAD_HISTORY,
    UNREAD_RANGES,
    UNREAD_JSON_RANGES,
    HUGE_RANGES,
    RAPID_RESETS,
    SLOW_STREAMS,
    MANY_UNREAD_CONNECTIONS,
    UNREAD_PIPELINE,
    ENDLESS_PIPELINE,
    SLOW_REQUESTS,
    IDLE_CONNECTIONS,
    RESET_CONNECTIONS;

    /** The ways that need neither HTTP/2 nor keys, and so work at the peer port too. */
    static Set<BadClient> ofPeerPort() {
        return EnumSet.range(UNREAD_PIPELINE, RESET_CONNECTIONS);
    }

    /** Misbehaves until the client is closed. The future is done then, or once all is sent. */
    Future<?> start(RawClient client) {
        var task = new FutureTask<>(() -> {
            while (!client.isClosed()) {
                try {
                    misbehave(client);
                    break;
                } catch (IOException disconnected) {
                    TimeUnit.MILLISECONDS.sleep(100);
                }
            }
            return null;
        });
        new Thread(task, name()).start();
        return task;
    }

    private void misbehave(RawClient client) throws IOException {
        switch (this) {
            case UNREAD_RESPONSES -> streams(client.http2(false), 1 << 29, id -> List.of(RawClient.get(id)));
            case UNREAD_WATCHES, UNREAD_HISTORY ->
                streams(
                        client.http2(false),
                        1_000,
                        id -> List.of(
                                RawClient.call(id, "Watch/Watch"),
                                RawClient.message(
                                        id,
                                        0,
                                        WatchRequest.newBuilder()
                                                .setCreateRequest(WatchCreateRequest.newBuilder()
                                                        .setKey(GoodClient.BULK.getKey())
                                                        .setRangeEnd(ByteString.copyFromUtf8("z"))
                                                        .setStartRevision(
                                                                this == UNREAD_HISTORY ? 1 : GoodClient.BULK_REVISIONS))
                                                .build())));
            case UNREAD_RANGES, HUGE_RANGES ->
                streams(
                        client.http2(this == HUGE_RANGES),
                        200,
                        id -> List.of(
                                RawClient.call(id, "KV/Range"),
                                RawClient.message(id, RawClient.END_STREAM, GoodClient.BULK)));
            case MANY_UNREAD_CONNECTIONS -> {
                RangeRequest megabyte = GoodClient.BULK.toBuilder()
                        .setRangeEnd(ByteString.copyFromUtf8("b13"))
                        .build();
                for (int made = 0; made < 200; made++) {
                    streams(
                            client.http2(false),
                            10,
                            id -> List.of(
                                    RawClient.call(id, "KV/Range"),
                                    RawClient.message(id, RawClient.END_STREAM, megabyte)));
                }
            }
            case RAPID_RESETS ->
                streams(
                        client.http2(true),
                        1 << 29,
                        id -> List.of(
                                RawClient.call(id, "Watch/Watch"),
                                RawClient.frame(RawClient.RESET, 0, id, new byte[] {0, 0, 0, 8})));
            case SLOW_STREAMS ->
                streams(
                        client.http2(false),
                        9_000,
                        id -> List.of(
                                RawClient.call(id, "KV/Put"),
                                RawClient.frame(RawClient.DATA, 0, id, new byte[] {0, 0, 0x10, 0, 0, 10})));
            case UNREAD_JSON_RANGES ->
                connections(client, 20, post("range", 33) + "{\"key\":\"Yg==\",\"range_end\":\"Yw==\"}");
            case SLOW_REQUESTS -> connections(client, 1_000, post("put", 2_000_000) + " ".repeat(200_000));
            case IDLE_CONNECTIONS -> connections(client, 3_000, "");
            case UNREAD_PIPELINE, ENDLESS_PIPELINE -> {
                Socket socket = client.connect("");
                if (this == ENDLESS_PIPELINE) RawClient.discard(socket);
                byte[] requests =
                        "GET /members HTTP/1.1\r\nHost: n\r\n\r\n".repeat(1_000).getBytes(StandardCharsets.US_ASCII);
                while (!client.isClosed()) socket.getOutputStream().write(requests);
            }
            case RESET_CONNECTIONS -> {
                while (!client.isClosed()) {
                    try (Socket socket = client.connect(post("put", 100))) {
                        socket.setSoLinger(true, 0);
                    }
                }
            }
        }
    }

    private static String post(String method, int bytes) {
        return "POST /v3/kv/" + method + " HTTP/1.1\r\nHost: n\r\nContent-Length: " + bytes + "\r\n\r\n";
    }

    private static void connections(RawClient client, int count, String words) throws IOException {
        for (int made = 0; made < count; made++) client.connect(words);
    }

    static void streams(OutputStream out, int count, IntFunction<List<byte[]>> frames) throws IOException {
        for (int sent = 0; sent < count; sent++) {
            for (byte[] frame : frames.apply(2 * sent + 1)) out.write(frame);
        }
        out.flush();
    }
}
