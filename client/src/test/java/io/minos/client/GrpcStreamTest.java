package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GrpcStreamTest {
    private static final Duration PATIENT = Duration.ofSeconds(20);
    private static final WatchRequest REQUEST = WatchRequest.getDefaultInstance();

    private static final class Ending implements Streams.Listener<WatchResponse> {
        final CompletableFuture<WatchResponse> first = new CompletableFuture<>();
        final CompletableFuture<WatchEnd> end = new CompletableFuture<>();

        @Override
        public void onResponse(WatchResponse response) {
            first.complete(response);
        }

        @Override
        public void onEnd(WatchEnd how) {
            end.complete(how);
        }
    }

    /** Passes one connection on to a server, until the result is closed: then it ends as a killed process's does. */
    private static Socket relay(ServerSocket entrance, int port) throws IOException {
        Socket client = entrance.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        for (List<Socket> way : List.of(List.of(client, server), List.of(server, client))) {
            new Thread(() -> {
                        try (client;
                                server) {
                            way.get(0).getInputStream().transferTo(way.get(1).getOutputStream());
                        } catch (IOException closed) {
                            // The relay is over.
                        }
                    })
                    .start();
        }
        return client;
    }

    @Test
    void a_stream_with_unread_responses_ends_if_it_is_closed_after_its_server_died() throws Exception {
        var responded = new CompletableFuture<Void>();
        try (var transport = GrpcTransport.start("test");
                var entrance = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var server = new ScriptedGrpcServer(0, REQUEST, (request, call) -> {
                    call.sendMessage(WatchResponse.getDefaultInstance());
                    responded.complete(null);
                })) {
            entrance.setSoTimeout((int) PATIENT.toMillis());
            var endpoint = new GrpcEndpoint(transport, "http://127.0.0.1:" + entrance.getLocalPort(), PATIENT);
            var unread = new Ending();
            Streams.Sender<WatchRequest> paused = endpoint.open(Rpc.WATCH, new Streams.Options(false, 0), unread);
            paused.send(REQUEST);
            // This stream shares the connection. It shows that the first response has arrived, and then that the server
            // is gone.
            var read = new Ending();
            try (Socket connection = relay(entrance, URI.create(server.url()).getPort())) {
                assertThat(responded)
                        .succeedsWithin(PATIENT); // The server may answer two open streams in either order.
                Streams.Sender<WatchRequest> witness = endpoint.open(Rpc.WATCH, new Streams.Options(false, 0), read);
                witness.send(REQUEST);
                witness.request(2);
                assertThat(read.first).succeedsWithin(PATIENT);
                connection.shutdownOutput();
            }
            assertThat(read.end).succeedsWithin(PATIENT);
            Thread.sleep(100); // Netty takes a closed channel's handlers down a moment later.

            paused.close();

            assertThat(unread.end).succeedsWithin(PATIENT).isInstanceOf(WatchEnd.Closed.class);
        }
    }
}
