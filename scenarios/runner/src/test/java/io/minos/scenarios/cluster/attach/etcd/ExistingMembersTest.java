package io.minos.scenarios.cluster.attach.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.minos.client.EtcdConnector;
import io.minos.client.Protocol;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import io.minos.scenarios.scenario.Endpoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members that answer a user without the root role as etcd 3.6.8 does. */
@Timeout(60)
class ExistingMembersTest {
    private static final String DENIED = "{\"code\":7, \"message\":\"etcdserver: permission denied\"}";
    private static final String DEBUG_VARS = """
            {"cmdline": ["etcd"], "memstats": {"BySize": [{"Size": 0}]},
            "raft.status": {"id":"%s","term":4,"vote":"0","commit":%d,"lead":"f000000000000002","applied":%<d,
            "progress":{"f000000000000001":{"match":1,"next":2}}}}
            """;

    private final EtcdConnector connector = EtcdConnector.start("test");
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(server -> server.stop(0));
        connector.close();
    }

    private URI member(String id, int cluster, String debugVars) throws IOException {
        String header = "{\"header\": {\"cluster_id\": \"%d\", \"member_id\": \"%s\"}}"
                .formatted(cluster, Long.toUnsignedString(Long.parseUnsignedLong(id, 16)));
        Map<String, String> pages = Map.of(
                "/v3/cluster/member/list",
                header,
                "/debug/vars",
                debugVars,
                "/version",
                "{\"etcdserver\":\"3.6.8\",\"etcdcluster\":\"3.6.0\"}");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.createContext("/", exchange -> {
            String page = pages.getOrDefault(exchange.getRequestURI().getPath(), DENIED);
            exchange.sendResponseHeaders(page.equals(DENIED) ? 403 : 200, 0);
            exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private URI member(int number, int cluster, int committed) throws IOException {
        String id = "f00000000000000" + number;
        return member(id, cluster, DEBUG_VARS.formatted(id, committed));
    }

    @Test
    void leader_version_and_lag_are_known_although_status_is_refused() throws IOException {
        var members = new ExistingMembers(
                connector, Protocol.GATEWAY, new Endpoints(List.of(member(1, 7, 60), member(2, 7, 100))));

        assertThat(members.versions()).containsExactly("3.6.8");
        assertThat(members.answers("n1", Duration.ofSeconds(30))).isTrue();
        // A poll on a busy machine may give up before the answers come.
        assertThat(Stream.generate(members::leadership)
                        .limit(50)
                        .flatMap(Optional::stream)
                        .findFirst())
                .hasValue(new Leadership("n2", 4));
        assertThat(Stream.generate(members.state()::lags).limit(100).anyMatch(Map.of("n1", 40L)::equals))
                .isTrue();
    }

    @Test
    void members_of_two_clusters_are_still_told_apart() throws IOException {
        var endpoints = new Endpoints(List.of(member(1, 7, 1), member(2, 8, 1)));

        assertThatThrownBy(() -> new ExistingMembers(connector, Protocol.GATEWAY, endpoints))
                .hasMessageContaining("of another cluster");
    }

    @Test
    void a_member_that_hides_debug_vars_too_is_refused_with_a_remedy() throws IOException {
        var endpoints = new Endpoints(List.of(member("1", 7, "<html>Forbidden</html>")));

        assertThatThrownBy(() -> new ExistingMembers(connector, Protocol.GATEWAY, endpoints))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("/debug/vars", "root role");
    }
}
