package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.network.Ports;
import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import io.minos.node.front.http.Answers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of discovery, with a node as the service. */
@Tag("long")
@Timeout(60)
class DiscoveryStartTest {
    private static LocalCluster service;

    @TempDir
    private Path dir;

    @BeforeAll
    static void startService(@TempDir Path directory) throws Exception {
        service = new LocalCluster(directory, 1, "--enable-v2").startAll();
    }

    @AfterAll
    static void stopService() {
        service.close();
    }

    private String token() {
        return "/v2/keys/" + dir.getFileName();
    }

    private void set(String key, String value) throws IOException {
        var wire = new V2Wire(service.clientUrl(0));
        assertThat(wire.ask("PUT", token() + "/" + key, "value=" + value).status())
                .isEqualTo(201);
    }

    private NodeConfig member(int number, String... more) {
        List<String> flags = new ArrayList<>(List.of(
                "--name=n" + number,
                "--data-dir=" + dir.resolve("n" + number),
                "--initial-advertise-peer-urls=http://127.0.0.1:" + number,
                "--discovery=" + service.clientUrl(0) + token()));
        flags.addAll(List.of(more));
        return ((Invocation.Run) NodeConfig.parse(flags, Map.of())).config();
    }

    @ParameterizedTest
    @CsvSource({
        "other, 2, a=http://127.0.0.1:2, size key not found",
        "size, x, a=http://127.0.0.1:2, size key is bad",
        "size, 0, a=http://127.0.0.1:2, size key is bad",
        "size, 1, a=http://127.0.0.1:2, cluster is full",
        "size, 2, n1=http://127.0.0.1:2, found duplicate name",
        "size, 2, two%0Alines, invalid URL"
    })
    void a_bad_token_is_reported_in_one_line(String key, String size, String other, String error) throws IOException {
        set("_config/" + key, size);
        set("other", other);
        assertThatThrownBy(() -> DiscoveryStart.member(member(1)))
                .isInstanceOf(StartException.class)
                .message()
                .startsWith("discovery: " + error)
                .hasLineCount(1);
    }

    @Test
    void a_url_outside_the_v2_api_is_reported() {
        assertThatThrownBy(() -> DiscoveryStart.member(member(1, "--discovery=" + service.clientUrl(0) + "/token")))
                .hasMessageContaining("bad discovery endpoint");
    }

    @Test
    void a_member_that_stopped_after_registering_resumes_only_with_its_own_directory() throws Exception {
        set("_config/size", "1");
        NodeConfig first = DiscoveryStart.member(member(1));
        assertThat(DiscoveryStart.member(member(1))).isEqualTo(first);
        assertThatThrownBy(() -> DiscoveryStart.member(member(1, "--data-dir=" + dir.resolve("empty"))))
                .hasMessageContaining("found duplicate id");
    }

    @Test
    void exactly_three_of_six_racing_members_agree_on_a_cluster() throws Exception {
        set("_config/size", "3");
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Long> clusterIds = new ArrayList<>();
            for (var result : Stream.of(1, 2, 3, 4, 5, 6)
                    .map(number -> threads.submit(() -> DiscoveryStart.resolve(member(number))))
                    .toList()) {
                result.get(20, TimeUnit.SECONDS).ifPresent(config -> clusterIds.add(config.clusterId()));
            }
            assertThat(clusterIds).hasSize(3).containsOnly(clusterIds.get(0));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void requests_go_through_the_discovery_proxy_and_are_retried() throws Exception {
        set("_config/size", "1");
        List<String> seen = new CopyOnWriteArrayList<>();
        int port = Ports.free();
        var proxy = new Server(new InetSocketAddress("127.0.0.1", port));
        var forward = new ProxyHandler.Forward() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                seen.add(request.getMethod() + " " + request.getHeaders().get(HttpHeader.PROXY_AUTHORIZATION));
                if (seen.size() == 1) {
                    Answers.text(response, HttpStatus.BAD_GATEWAY_502, "not yet", callback);
                    return true;
                }
                return super.handle(request, response, callback);
            }
        };
        forward.setViaHost("test");
        proxy.setHandler(forward);
        try {
            proxy.start();
            assertThat(DiscoveryStart.resolve(member(1, "--discovery-proxy=u:p@127.0.0.1:" + port)))
                    .isPresent();
            assertThat(seen).containsOnly("GET Basic dTpw", "PUT Basic dTpw");
        } finally {
            proxy.stop();
        }
    }
}
