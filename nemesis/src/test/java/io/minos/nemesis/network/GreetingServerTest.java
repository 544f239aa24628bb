package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.testkit.TcpClient;
import io.minos.nemesis.testkit.TcpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The proxies carry a protocol in which the server speaks first. */
@Timeout(60)
final class GreetingServerTest {
    private static final List<Way> TO_N1 = List.of(new Way("n2", "n1"));

    private TcpServer server;
    private Fabric fabric;

    /** This JVM dials as n2. */
    @BeforeEach
    void open() throws IOException {
        server = new TcpServer(socket -> {
            socket.getOutputStream().write("220".getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().transferTo(socket.getOutputStream());
        });
        List<NodeAddress> nodes = Stream.of("n1", "n2")
                .map(node -> new NodeAddress(node, server.address(), server.address()))
                .toList();
        fabric = Fabric.embedded(
                nodes, () -> Map.of("n2", ProcessHandle.current().pid()), new SplittableRandom(1));
    }

    @AfterEach
    void close() throws IOException {
        fabric.close();
        server.close();
    }

    @Test
    void clients_and_peers_are_greeted_and_the_node_sees_no_probe() throws IOException {
        assertThat(fabric.probe(TO_N1, Duration.ofSeconds(20))).allMatch(Passage::returned);
        for (InetSocketAddress address :
                List.of(fabric.clientProxy("n1"), fabric.advertisedPeers("n1").getFirst())) {
            try (var client = new TcpClient(address)) {
                assertThat(client.readText(3)).isEqualTo("220");
                assertThat(client.ask("HELO")).isEqualTo("HELO");
            }
        }
        assertThat(server.accepted()).isEqualTo(2);
    }

    @Test
    void a_peer_that_dials_into_a_clog_is_counted_and_greeted_afterwards() throws IOException {
        Interference clog = fabric.interference("clog", TO_N1);
        clog.hold();
        try (var peer = new TcpClient(fabric.advertisedPeers("n1").getFirst())) {
            assertThat(peer.silentFor(Duration.ofMillis(300))).isTrue();
            assertThat(server.accepted()).isZero();

            clog.lift();

            assertThat(peer.readText(3)).isEqualTo("220");
            assertThat(fabric.dials(TO_N1)).isOne();
        }
    }
}
