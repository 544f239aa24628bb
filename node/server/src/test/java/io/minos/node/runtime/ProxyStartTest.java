package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.minos.nemesis.network.Ports;
import io.minos.node.Eventually;
import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import io.minos.node.tls.Authority;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy in this JVM, mostly in front of two endpoints that the test operates by hand. */
@Tag("long")
@Timeout(60)
class ProxyStartTest {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    private static final String STREAM = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final int DEADLINE_MILLIS = 10_000;
    private static final int POLL_MILLIS = 20;

    private final List<AutoCloseable> opened = new ArrayList<>();
    /** The accepted connections on which no request has arrived. */
    private final List<Socket> silent = new ArrayList<>();
    /** They are in the order in which the proxy tries them. */
    private final List<ServerSocket> endpoints = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    private URI clientUrl;
    private V2Wire client;

    @AfterEach
    void close() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private NodeConfig config(String flags) throws IOException {
        String line = "--data-dir=" + dir + " --listen-client-urls=http://127.0.0.1:" + Ports.free() + " " + flags;
        return ((Invocation.Run) NodeConfig.parse(List.of(line.split(" ")), Map.of())).config();
    }

    private void start(String flags) throws Exception {
        for (int port : Ports.free(2)) {
            var endpoint = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            endpoint.setSoTimeout(POLL_MILLIS);
            endpoints.add(endpoint);
            opened.add(endpoint);
        }
        HttpServer peer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        String peerUrl = "http://127.0.0.1:" + peer.getAddress().getPort();
        peer.createContext("/members", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            new ObjectMapper()
                    .writeValue(
                            exchange.getResponseBody(),
                            List.of(Map.of(
                                    "peerURLs",
                                    List.of(peerUrl),
                                    "clientURLs",
                                    endpoints.stream().map(ProxyStartTest::url).toList())));
        });
        peer.start();
        opened.add(() -> peer.stop(0));
        start(config("--proxy=on --initial-cluster=m=" + peerUrl + " " + flags));
        String order = available();
        endpoints.sort(Comparator.comparing(endpoint -> order.indexOf(url(endpoint))));
    }

    private void start(NodeConfig config) throws Exception {
        opened.add(ProxyStart.start(config));
        clientUrl = config.listenClientUrls().get(0);
        client = new V2Wire(clientUrl);
    }

    private static String url(ServerSocket endpoint) {
        return "http://127.0.0.1:" + endpoint.getLocalPort();
    }

    private String available() throws IOException {
        return client.ask("GET", "/v2/config/local/proxy", "").body();
    }

    /** Jetty's pool may dial a spare connection, so the request need not come on the connection that is accepted next. */
    private Socket awaitRequest(ServerSocket endpoint) throws IOException {
        for (long end = System.nanoTime() + DEADLINE_MILLIS * 1_000_000L; System.nanoTime() < end; ) {
            for (Socket socket : silent) {
                if (socket.getLocalPort() == endpoint.getLocalPort()
                        && socket.getInputStream().available() > 0) {
                    silent.remove(socket);
                    return socket;
                }
            }
            try {
                Socket socket = endpoint.accept();
                opened.add(socket);
                silent.add(socket);
            } catch (SocketTimeoutException e) {
                // A connection that was accepted earlier may have the request by now.
            }
        }
        throw new AssertionError("no request has arrived at " + url(endpoint));
    }

    /** Awaits a request, reads it up to the given line, and responds. */
    private Socket respond(int endpoint, String expectedLine, String response) throws IOException {
        Socket socket = awaitRequest(endpoints.get(endpoint));
        socket.setSoTimeout(DEADLINE_MILLIS);
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        List<String> lines = new ArrayList<>();
        while (!lines.contains(expectedLine)) {
            lines.add(in.readLine());
            assertThat(lines)
                    .as("the request, which must have \"%s\"", expectedLine)
                    .doesNotContainNull();
        }
        socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void a_write_skips_a_dead_endpoint_which_is_avoided_for_the_failure_wait() throws Exception {
        start("--proxy-failure-wait=2000");
        endpoints.get(0).close();
        try (var call = client.open("PUT", "/v2/keys/k", "value=v\n")) {
            respond(1, "value=v", OK);
            assertThat(call.head().status()).isEqualTo(200);
        }
        assertThat(available()).doesNotContain(url(endpoints.get(0)));
        Eventually.await()
                .atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> available().contains(url(endpoints.get(0))));
    }

    @Test
    void a_write_that_has_arrived_is_not_repeated() throws Exception {
        start("");
        try (var call = client.open("POST", "/v2/keys/queue", "value=v\n")) {
            respond(0, "value=v", "").close();
            assertThat(call.head().status()).isEqualTo(502);
            assertThat(call.body()).contains("from 1 endpoint(s)");
        }
    }

    @Test
    void a_read_goes_to_the_next_endpoint_after_the_read_timeout() throws Exception {
        start("--proxy-read-timeout=1000");
        try (var call = client.open("GET", "/v2/keys/k", "")) {
            respond(1, "X-Forwarded-For: 127.0.0.1", OK);
            assertThat(call.head().status()).isEqualTo(200);
        }
    }

    @Test
    void a_request_that_the_endpoint_does_not_read_fails_after_the_write_timeout() throws Exception {
        start("--proxy-write-timeout=1000 --max-request-bytes=16000000");
        assertThat(client.ask("PUT", "/v2/keys/k", "x".repeat(32 << 20)).status())
                .isEqualTo(502);
    }

    @Test
    void a_write_goes_to_the_next_endpoint_after_the_dial_timeout() throws Exception {
        start("--proxy-dial-timeout=500");
        for (int i = 0; i < 2; i++) { // Linux drops further connection attempts once the backlog is full.
            opened.add(new Socket("127.0.0.1", endpoints.get(0).getLocalPort()));
        }
        try (var call = client.open("PUT", "/v2/keys/k", "value=v\n")) {
            respond(1, "value=v", OK);
            assertThat(call.head().status()).isEqualTo(200);
        }
    }

    @Test
    void unusual_paths_and_queries_keep_their_meaning() throws Exception {
        start("");
        assertThat(client.ask("GET", "/v2/keys/k?x=%zz", "").status()).isEqualTo(400);
        for (String target : List.of("/v2/keys/a%2Fb//../c?x=%26+y&z", "/v2/keys/a|b?x=%ff", "//v2/keys/%C3%A4?=")) {
            try (var call = client.open("GET", target, "")) {
                respond(0, "GET " + target.replace("|", "%7C").replace("//v2", "/v2") + " HTTP/1.1", OK);
                assertThat(call.head().status()).isEqualTo(200);
            }
        }
    }

    @Test
    void a_watch_streams_its_events_and_is_closed_when_its_client_leaves() throws Exception {
        start("");
        Socket upstream;
        try (var call = client.open("GET", "/v2/keys/k?wait=true&stream=true", "")) {
            upstream = respond(0, "", STREAM + "5\r\nevent\r\n");
            assertThat(call.head().status()).isEqualTo(200);
            assertThat(call.chunk()).isEqualTo("event");
        }
        assertThat(upstream.getInputStream().read()).isEqualTo(-1);
        assertThat(available()).contains(url(endpoints.get(0)));
    }

    @Test
    void a_watch_whose_member_dies_ends_with_an_empty_body() throws Exception {
        start("");
        try (var call = client.open("GET", "/v2/keys/k?wait=true", "")) {
            respond(0, "", STREAM).close();
            assertThat(call.head().status()).isEqualTo(200);
            assertThat(call.body()).isEmpty();
        }
    }

    @Test
    void an_error_of_the_proxy_keeps_its_cors_headers() throws Exception {
        start("");
        try (Socket call = send("PUT /v2/keys/k")) {
            respond(0, "", STREAM).close();
            assertThat(head(call))
                    .startsWith("HTTP/1.1 502 Bad Gateway")
                    .containsOnlyOnce("Access-Control-Allow-Origin: *");
        }
        try (Socket call = send("GET /v2/keys/%zz")) {
            assertThat(head(call))
                    .startsWith("HTTP/1.1 400 Bad Request")
                    .containsOnlyOnce("Access-Control-Allow-Origin: *");
        }
    }

    private Socket send(String request) throws IOException {
        var socket = new Socket(clientUrl.getHost(), clientUrl.getPort());
        socket.setSoTimeout(DEADLINE_MILLIS);
        socket.getOutputStream()
                .write((request + " HTTP/1.1\r\nHost: localhost\r\nOrigin: http://b.test:1\r\n"
                                + "Content-Length: 0\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static List<String> head(Socket call) throws IOException {
        return new BufferedReader(new InputStreamReader(call.getInputStream(), StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "*, http://b.test:1, *",
        "*, *, *",
        "http://a.test:1, http://b.test:1, http://b.test:1",
        "http://b.test:1, *, http://b.test:1",
        "http://a.test:1, *, ''"
    })
    void a_response_has_the_proxys_cors_headers_or_those_of_a_member_that_names_the_origin(
            String ofProxy, String ofMember, String expected) throws Exception {
        start("--cors=" + ofProxy);
        try (Socket call = send("GET /version")) {
            respond(
                    0,
                    "",
                    "HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: " + ofMember
                            + "\r\nAccess-Control-Allow-Methods: GET\r\nContent-Length: 0\r\n\r\n");
            List<String> head = head(call);
            assertThat(head)
                    .startsWith("HTTP/1.1 200 OK")
                    .filteredOn(line -> line.contains("Allow-Origin"))
                    .isEqualTo(expected.isEmpty() ? List.of() : List.of("Access-Control-Allow-Origin: " + expected));
            assertThat(head).filteredOn(line -> line.contains("Allow-Methods")).hasSize(expected.isEmpty() ? 0 : 1);
        }
    }

    @Test
    void a_removed_member_is_dropped_at_the_next_refresh() throws Exception {
        start("--proxy-refresh-interval=50");
        String removed = url(endpoints.remove(0));
        Eventually.await()
                .atMost(Duration.ofSeconds(10))
                .until(() -> !available().contains(removed));
    }

    @Test
    void the_data_directory_overrides_the_flags() throws Exception {
        start("");
        opened.remove(opened.size() - 1).close();
        NodeConfig again = config("--advertise-client-urls=http://127.0.0.1:1 --initial-cluster=");
        assertThat(ProxyStart.asMember(again)).isEmpty();
        start(again);
        assertThat(available()).contains(url(endpoints.get(0)));
        assertThatThrownBy(() -> ProxyStart.start(again)).hasMessageStartingWith("cannot listen on");

        Files.writeString(dir.resolve("proxy/cluster"), "{");
        assertThatThrownBy(() -> ProxyStart.start(again)).hasMessageContaining("lists no peer URLs");
        Files.createDirectory(dir.resolve("member"));
        assertThatThrownBy(() -> ProxyStart.asMember(again)).hasMessageContaining("Both member and proxy");
        Files.move(dir.resolve("proxy"), dir.resolve("old"));
        assertThat(ProxyStart.asMember(config("--proxy=on"))).isPresent();
    }

    @Test
    void it_serves_tls_and_presents_its_client_certificate_to_members() throws Exception {
        var authority = new Authority("ca");
        Authority.Issued server = authority.issue("server", "127.0.0.1");
        server.writeTo(dir.resolve("cert"), dir.resolve("key"));
        authority.issue("proxy", "proxy.test").writeTo(dir.resolve("client-cert"), dir.resolve("client-key"));
        authority.writeTo(dir.resolve("trusted-ca"));
        String tls = Stream.of("cert", "key", "trusted-ca", "client-cert", "client-key")
                .map(name -> " --" + name + "-file=" + dir.resolve(name))
                .collect(Collectors.joining("", "--peer-auto-tls", ""));
        var cluster = new LocalCluster(
                null, "https", dir, 1, (tls + " --client-cert-allowed-hostname=proxy.test").split(" "));
        opened.add(cluster);
        cluster.startAll().awaitPublished(0);
        String url = "https://127.0.0.1:" + Ports.free();
        start(config(tls + " --proxy=on --initial-cluster=m=" + cluster.peerUrl(0) + " --listen-client-urls=" + url));

        var put = HttpRequest.newBuilder(URI.create(url + "/v3/kv/put"))
                .expectContinue(true)
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"aw==\"}"))
                .build();
        assertThat(HttpClient.newBuilder()
                        .sslContext(authority.client(server))
                        .build()
                        .send(put, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"revision\":\"2\"");
    }
}
