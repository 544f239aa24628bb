package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.minos.client.Diagnosis.Finding;
import io.minos.etcd.api.RangeRequest;
import io.minos.nemesis.network.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DiagnosisTest {
    private static final EtcdConnector CONNECTOR = EtcdConnector.start("test");
    private static final String NO_KEY = "etcdserver: key is not provided";

    @AfterAll
    static void stop() {
        CONNECTOR.close();
    }

    @Test
    void a_closed_port_is_named_and_may_still_open() throws IOException {
        int port = Ports.free();

        assertThat(diagnose("http://127.0.0.1:" + port, 0, Finding.NO_ANSWER))
                .isEqualTo("refuses the connection: nothing listens at 127.0.0.1:" + port);
    }

    @Test
    void a_server_without_a_gateway_serves_only_clients_that_need_none() throws Exception {
        try (var server = grpc(Status.INVALID_ARGUMENT.withDescription(NO_KEY))) {
            assertThat(diagnose(server.url(), 0, Finding.SERVES)).isEmpty();
            assertThat(diagnose(server.url(), 25, Finding.OTHER_PROTOCOL))
                    .startsWith("serves gRPC and not the JSON gateway")
                    .endsWith("use --gateway 0%");
        }
    }

    @Test
    void a_grpc_server_without_the_kv_service_is_the_wrong_one() throws Exception {
        try (var server = grpc(Status.UNIMPLEMENTED.withDescription("unknown service etcdserverpb.KV"))) {
            assertThat(diagnose(server.url(), 0, Finding.WRONG_SERVER))
                    .contains("does not implement etcd's KV service");
        }
    }

    @Test
    void a_gateway_behind_a_proxy_for_http_1_is_found() throws IOException {
        try (var server = replying(http(400, "{\"code\":3,\"message\":\"" + NO_KEY + "\"}"))) {
            assertThat(diagnose(url(server), 0, Finding.OTHER_PROTOCOL))
                    .startsWith("serves the JSON gateway and not gRPC");
            assertThat(diagnose(url(server), 100, Finding.SERVES)).isEmpty();
        }
    }

    @Test
    void another_http_server_is_the_wrong_one_and_a_proxy_without_its_node_may_get_one() throws IOException {
        try (var other = replying(http(404, "no such\npage"));
                var proxy = replying(http(502, "Bad Gateway"))) {
            assertThat(diagnose(url(other), 0, Finding.WRONG_SERVER)).endsWith("JSON gateway (HTTP 404: no such page)");
            assertThat(diagnose(url(proxy), 0, Finding.NO_ANSWER)).contains("HTTP 502");
        }
    }

    @Test
    void another_protocol_is_quoted_and_tls_against_plaintext_is_named() throws IOException {
        try (var redis = replying("-ERR unknown command\r\n")) {
            assertThat(diagnose(url(redis), 0, Finding.WRONG_SERVER))
                    .isEqualTo("speaks neither gRPC nor HTTP: it answers \"-ERR unknown command\"");
            assertThat(diagnose(url(redis).replace("http:", "https:"), 0, Finding.WRONG_SERVER))
                    .isEqualTo("speaks plaintext, and was addressed with TLS: use http://");
        }
    }

    @Test
    void a_share_is_exact_and_spread() {
        var share = new Share(25);

        assertThat(IntStream.range(0, 12).filter(i -> share.getAsBoolean())).containsExactly(0, 4, 8);
        assertThat(new Share(0).getAsBoolean()).isFalse();
    }

    /** Repeats while an overloaded machine lets the probes time out, as a run does. */
    private static String diagnose(String url, int gatewayPercent, Finding expected) {
        Diagnosis found = Diagnosis.of(CONNECTOR, url, new ClientMix(gatewayPercent));
        for (int attempt = 0;
                attempt < 5 && found.finding() == Finding.NO_ANSWER && expected != Finding.NO_ANSWER;
                attempt++) {
            found = Diagnosis.of(CONNECTOR, url, new ClientMix(gatewayPercent));
        }
        assertThat(found.finding()).as(found.explanation()).isEqualTo(expected);
        return found.explanation();
    }

    private static ScriptedGrpcServer grpc(Status status) throws IOException {
        return new ScriptedGrpcServer(
                0, RangeRequest.getDefaultInstance(), (request, call) -> call.close(status, new Metadata()));
    }

    private static String http(int status, String body) {
        return "HTTP/1.1 " + status + " X\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private static String url(ServerSocket server) {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Returns a server that sends the same reply to whatever it is sent. */
    private static ServerSocket replying(String reply) throws IOException {
        var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var thread = new Thread(
                () -> {
                    while (!server.isClosed()) {
                        try (Socket socket = server.accept()) {
                            socket.getInputStream().read();
                            socket.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
                            socket.shutdownOutput();
                            socket.getInputStream().readAllBytes();
                        } catch (IOException e) {
                            // the client went away, or the test is over
                        }
                    }
                },
                "replying");
        thread.setDaemon(true);
        thread.start();
        return server;
    }
}
