package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.minos.etcd.api.*;
import io.minos.nemesis.network.Ports;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GrpcEndpointTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    private final GrpcTransport transport = GrpcTransport.start("test");

    @AfterEach
    void stop() {
        transport.close();
    }

    @Test
    void every_rpc_has_a_method_in_the_schema() throws IllegalAccessException {
        for (Field field : Rpc.class.getFields()) {
            if (Modifier.isStatic(field.getModifiers()) && field.get(null) instanceof Rpc<?, ?> rpc) {
                assertThat(GrpcMethods.of(rpc).getFullMethodName())
                        .as(field.getName())
                        .matches("\\w+pb\\.\\w+/\\w+");
            }
        }
        assertThat(GrpcMethods.of(Rpc.HASH_KV).getFullMethodName()).isEqualTo("etcdserverpb.Maintenance/HashKV");
        assertThat(Rpc.HASH_KV.path()).as("not the path of the RPC Hash").isEqualTo("/v3/maintenance/hashkv");
    }

    @Test
    void a_refused_connection_is_definite_and_the_next_call_reaches_a_restarted_server() throws Exception {
        int port = Ports.free();
        var client = new GrpcEndpoint(transport, "http://127.0.0.1:" + port, PATIENT);
        for (int i = 0; i < 5; i++) {
            assertError(client.call(Rpc.PUT, PUT).get(), "connection-refused", true);
        }
        try (var server =
                new ScriptedGrpcServer(port, PUT, (request, call) -> reply(call, PutResponse.getDefaultInstance()))) {
            assertThat(client.call(Rpc.PUT, PUT).get()).isInstanceOf(Outcome.Ok.class);
            assertThat(server.requests).containsExactly(PUT);
        }
    }

    @Test
    void a_server_that_never_speaks_was_sent_nothing() throws Exception {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var client =
                    new GrpcEndpoint(transport, "http://127.0.0.1:" + silent.getLocalPort(), Duration.ofMillis(100));

            assertError(client.call(Rpc.PUT, PUT).get(), "connect-timeout", true);
            assertError(client.call(Rpc.LEASE_KEEP_ALIVE, renewal(1)).get(), "connect-timeout", true);
        }
    }

    @Test
    void a_handshake_that_never_ends_outlasts_short_timeouts_and_is_then_given_up() throws Exception {
        try (var silent = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            silent.configureBlocking(false);
            var client = new GrpcEndpoint(
                    transport, "http://127.0.0.1:" + silent.socket().getLocalPort(), Duration.ofMillis(20));
            List<SocketChannel> accepted = new ArrayList<>();
            long startNanos = System.nanoTime();
            for (int calls = 0; calls < 1_000 && accepted.size() < 2; calls++) {
                assertError(client.call(Rpc.PUT, PUT).get(), "connect-timeout", true);
                Optional.ofNullable(silent.accept()).ifPresent(accepted::add);
            }
            for (SocketChannel connection : accepted) {
                connection.close();
            }

            assertThat(accepted).hasSize(2);
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(1));
        }
    }

    @Test
    void a_write_whose_connection_breaks_is_indeterminate_and_not_repeated() throws Exception {
        var arrived = new CountDownLatch(1);
        try (var server = new ScriptedGrpcServer(0, PUT, (request, call) -> arrived.countDown())) {
            var outcome = new GrpcEndpoint(transport, server.url(), PATIENT).call(Rpc.PUT, PUT);
            arrived.await();
            server.close();

            assertThat(outcome.get()).isInstanceOf(Outcome.Info.class);
            assertThat(server.requests).hasSize(1);
        }
    }

    @Test
    void unavailable_from_the_server_is_judged_by_its_text() throws Exception {
        try (var server = new ScriptedGrpcServer(
                0,
                PUT,
                (request, call) -> call.close(
                        Status.UNAVAILABLE.withDescription(
                                ((PutRequest) request).getValue().toStringUtf8()),
                        new Metadata()))) {
            var client = new GrpcEndpoint(transport, server.url(), PATIENT);

            assertError(client.call(Rpc.PUT, putting("etcdserver: not capable")).get(), "not-capable", true);
            assertError(
                    client.call(Rpc.PUT, putting("etcdserver: request timed out"))
                            .get(),
                    "request-timed-out",
                    false);
            assertError(client.call(Rpc.PUT, putting("Connection refused")).get(), "unknown-error", false);
            assertThat(server.connected.availablePermits()).isEqualTo(1);
        }
    }

    @Test
    void a_response_above_the_default_limit_of_grpc_arrives() throws Exception {
        var large = RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[5 << 20])))
                .build();
        try (var server =
                new ScriptedGrpcServer(0, RangeRequest.getDefaultInstance(), (request, call) -> reply(call, large))) {
            var client = new GrpcEndpoint(transport, server.url(), PATIENT);

            assertThat(client.call(Rpc.RANGE, RangeRequest.getDefaultInstance())
                            .get()
                            .orElseThrow()
                            .equals(large))
                    .isTrue();
        }
    }

    @Test
    void closing_a_client_ends_its_connection_and_later_calls_are_not_sent() throws Exception {
        try (var server =
                new ScriptedGrpcServer(0, PUT, (request, call) -> reply(call, PutResponse.getDefaultInstance()))) {
            var client = new GrpcEndpoint(transport, server.url(), PATIENT);
            client.call(Rpc.PUT, PUT).get().orElseThrow();
            client.close();

            server.disconnected.acquire();
            assertError(client.call(Rpc.PUT, PUT).get(), "not-sent", true);
        }
    }

    @Test
    void renewals_share_one_stream_until_the_token_changes() throws Exception {
        var token = new AtomicReference<>("first");
        try (var server = new ScriptedGrpcServer(
                0,
                renewal(0),
                (request, call) -> call.sendMessage(LeaseKeepAliveResponse.newBuilder()
                        .setID(((LeaseKeepAliveRequest) request).getID())
                        .build()))) {
            var client = new GrpcEndpoint(
                    transport.withToken(token::get).withRequireLeader(() -> true), server.url(), PATIENT);
            var one = client.call(Rpc.LEASE_KEEP_ALIVE, renewal(1));
            var two = client.call(Rpc.LEASE_KEEP_ALIVE, renewal(2));
            assertThat(one.get().orElseThrow().getID()).isEqualTo(1);
            assertThat(two.get().orElseThrow().getID()).isEqualTo(2);
            client.call(Rpc.LEASE_KEEP_ALIVE, renewal(1)).get().orElseThrow();
            token.set("second");
            client.call(Rpc.LEASE_KEEP_ALIVE, renewal(1)).get().orElseThrow();

            assertThat(server.headers).extracting(sent -> header(sent, "token")).containsExactly("first", "second");
            assertThat(server.headers)
                    .extracting(sent -> header(sent, "hasleader"))
                    .containsOnly("true");
        }
    }

    @Test
    void a_renewal_that_timed_out_gives_up_its_stream_and_connection() throws Exception {
        try (var server = new ScriptedGrpcServer(0, renewal(0), (request, call) -> {})) {
            var client = new GrpcEndpoint(transport, server.url(), Duration.ofMillis(200));
            Outcome<LeaseKeepAliveResponse> outcome;
            do {
                outcome = client.call(Rpc.LEASE_KEEP_ALIVE, renewal(1)).get();
            } while (outcome instanceof Outcome.Fail); // a slow machine needs longer to connect

            assertError(outcome, "timeout", false);
            server.disconnected.acquire();
        }
    }

    @Test
    void a_stream_delivers_only_the_responses_that_were_requested() throws Exception {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (var server = new ScriptedGrpcServer(0, WatchRequest.getDefaultInstance(), (request, call) -> {
            call.sendMessage(WatchResponse.newBuilder().setWatchId(1).build());
            call.sendMessage(WatchResponse.newBuilder().setWatchId(2).build());
        })) {
            var stream = new GrpcEndpoint(transport, server.url(), PATIENT)
                    .open(Rpc.WATCH, new Streams.Options(false, 1024), new Streams.Listener<WatchResponse>() {
                        @Override
                        public void onResponse(WatchResponse response) {
                            seen.add(response.getWatchId());
                        }

                        @Override
                        public void onEnd(WatchEnd end) {
                            seen.add(end);
                        }
                    });
            stream.send(WatchRequest.getDefaultInstance());
            stream.request(1);
            assertThat(seen.take()).isEqualTo(1L);
            assertThat(seen.poll(100, TimeUnit.MILLISECONDS)).isNull();
            stream.request(1);
            assertThat(seen.take()).isEqualTo(2L);
            stream.close();

            assertThat(seen.take()).isEqualTo(new WatchEnd.Closed());
            server.disconnected.acquire();
        }
    }

    private static void reply(ServerCall<Message, Message> call, Message response) {
        call.sendMessage(response);
        call.close(Status.OK, new Metadata());
    }

    private static PutRequest putting(String value) {
        return PUT.toBuilder().setValue(ByteString.copyFromUtf8(value)).build();
    }

    private static LeaseKeepAliveRequest renewal(long lease) {
        return LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    }

    private static String header(Metadata headers, String name) {
        return String.valueOf(headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
    }

    private static void assertError(Outcome<?> outcome, String name, boolean definite) {
        assertThat(outcome.problem().orElseThrow())
                .returns(name, CallError::name)
                .returns(definite, CallError::definite);
    }
}
