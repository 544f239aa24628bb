package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class StatePollTest {
    private static final String METRICS = """
            etcd_network_snapshot_send_inflights_total{To="2"} 0
            etcd_network_snapshot_send_inflights_total{To="3"} 1
            etcd_network_snapshot_send_inflights_total{To="1a"} 1
            """;

    private final HttpTransport http = HttpTransport.start("test");
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(server -> server.stop(0));
        http.close();
    }

    /** One that hangs if it has applied nothing. */
    private EtcdClient member(int id, int leader, int committed, int applied) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        String status = "{\"header\": {\"member_id\": " + id + "}, \"leader\": " + leader + ", \"raftIndex\": "
                + committed + ", \"raftAppliedIndex\": " + applied + "}";
        server.createContext("/", exchange -> {
            byte[] answer = (exchange.getRequestURI().getPath().equals("/metrics") ? METRICS : status)
                    .getBytes(StandardCharsets.UTF_8);
            if (applied > 0) {
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            }
        });
        server.start();
        return new EtcdClient(http, "http://127.0.0.1:" + server.getAddress().getPort(), Duration.ofSeconds(1));
    }

    @Test
    void followers_lag_by_what_they_have_yet_to_apply_and_who_hangs_tells_nothing() throws Exception {
        var poll = new StatePoll(
                Map.of("n1", member(1, 1, 900, 890), "n2", member(2, 1, 700, 650), "n3", member(3, 1, 0, 0)));

        // the first calls of a JVM take longer than a poll waits
        assertThat(Stream.generate(poll::lags)
                        .limit(100)
                        .filter(lags -> lags.getOrDefault("n2", 0L) > 50)
                        .findFirst())
                .contains(Map.of("n2", 250L));
    }

    @Test
    void a_snapshot_is_on_its_way_to_whom_the_leader_sends_one_unless_that_member_is_cut_off() throws Exception {
        var poll = new StatePoll(Map.of(
                "n1",
                member(1, 1, 9, 9),
                "n2",
                member(2, 1, 9, 9),
                "n3",
                member(3, 0, 1, 1),
                "n4",
                member(0x1a, 1, 1, 1)));

        assertThat(Stream.generate(poll::snapshotReceivers)
                        .limit(100)
                        .filter(receivers -> !receivers.isEmpty())
                        .findFirst())
                .contains(List.of("n4"));
    }
}
