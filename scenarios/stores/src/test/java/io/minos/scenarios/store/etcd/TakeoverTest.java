package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.minos.client.EtcdConnector;
import io.minos.client.Protocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against a member that says what a test wants of its versions. */
final class TakeoverTest {
    private final List<String> posted = new ArrayList<>();
    private final EtcdConnector connector = EtcdConnector.start("test");
    private HttpServer server;
    private Takeover takeover;
    private String versions = "";

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/version", exchange -> reply(exchange, versions));
        server.createContext("/v3/maintenance/downgrade", exchange -> {
            posted.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            reply(exchange, "{}");
        });
        server.start();
        takeover = new Takeover(connector.client(
                Protocol.GATEWAY, "http://127.0.0.1:" + server.getAddress().getPort(), Duration.ofSeconds(60)));
    }

    @AfterEach
    void close() {
        connector.close();
        server.stop(0);
    }

    private static void reply(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Test
    void the_next_minor_version_takes_over_and_the_one_after_waits() throws IOException {
        versions = "{\"etcdserver\":\"3.5.36\",\"etcdcluster\":\"3.4.0\"}";
        assertThat(takeover.by("3.5.36")).isEmpty();
        assertThat(takeover.by("3.6.17")).contains("the cluster works as etcd 3.4, and 3.6 takes over from 3.5");
    }

    @Test
    void until_the_last_member_is_upgraded_each_can_go_back() throws IOException {
        versions = "{\"etcdserver\":\"3.5.36\",\"etcdcluster\":\"3.4.0\"}";
        assertThat(takeover.by("3.4.23")).isEmpty();
    }

    @Test
    void from_3_5_there_is_no_way_back_to_3_4() {
        versions = "{\"etcdserver\":\"3.5.36\",\"etcdcluster\":\"3.5.0\"}";
        assertThatThrownBy(() -> takeover.by("3.4.23"))
                .isInstanceOf(IOException.class)
                .hasMessage("etcd 3.4 does not start on data of etcd 3.5");
        assertThat(posted).isEmpty();
    }

    @Test
    void from_3_6_the_cluster_is_told_to_go_down_and_the_old_version_waits_for_its_data() throws IOException {
        versions = "{\"etcdserver\":\"3.6.17\",\"etcdcluster\":\"3.6.0\",\"storage\":\"3.6.0\"}";
        assertThat(takeover.by("3.5.36")).contains("the cluster is on its way down to 3.5");
        assertThat(posted).containsExactly("{\"action\":\"ENABLE\",\"version\":\"3.5\"}");
        versions = "{\"etcdserver\":\"3.6.17\",\"etcdcluster\":\"3.5.0\",\"storage\":\"3.6.0\"}";
        assertThat(takeover.by("3.5.36")).contains("its data are still those of etcd 3.6");
        versions = "{\"etcdserver\":\"3.6.17\",\"etcdcluster\":\"3.5.0\",\"storage\":\"3.5.0\"}";
        assertThat(takeover.by("3.5.36")).isEmpty();
    }
}
