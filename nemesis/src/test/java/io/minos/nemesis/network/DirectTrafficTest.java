package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.testkit.FakeCluster;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real processes reach each other past the proxies, or seem to. */
@Timeout(60)
final class DirectTrafficTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<Way> ISOLATING_N1 = Way.between(List.of("n1"), NODES);

    private FakeCluster cluster;
    private Fabric fabric;
    private DirectAccess access;

    @BeforeEach
    void open() throws Exception {
        cluster = new FakeCluster(NODES);
        List<NodeAddress> addresses = NODES.stream()
                .map(node -> new NodeAddress(node, cluster.address(node), cluster.address(node)))
                .toList();
        fabric = Fabric.embedded(addresses, cluster::pids, new SplittableRandom(1));
        access = fabric.directAccess();
    }

    @AfterEach
    void close() throws Exception {
        fabric.close();
        cluster.close();
    }

    private void talk(String from, String connection, InetSocketAddress to) throws Exception {
        cluster.node(from).dial(connection, to.getPort());
        assertThat(cluster.node(from).ask(connection, "hello")).isEqualTo("line echo:hello");
    }

    private void talkBriefly(String from, InetSocketAddress to) throws Exception {
        talk(from, "brief", to);
        cluster.node(from).hangUp("brief");
    }

    @Test
    @Tag("programs")
    void an_open_connection_counts_once_it_carries_bytes_on_a_watched_way() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v ss").start().waitFor() == 0, "skipped: needs ss");
        talk("n2", "across", cluster.address("n1"));
        try (BypassWatch watch = fabric.watchForBypass(List.of(new Way("n2", "n1")), cluster::pids)) {
            talk("n2", "beside", cluster.address("n3"));
            assertThat(watch.look()).isEmpty();

            cluster.node("n2").ask("across", "four");

            assertThat(watch.look())
                    .singleElement()
                    .asString()
                    .startsWith("n2 sent 5 bytes to n1 past the proxies")
                    .contains("→ 127.0.0.1:" + cluster.address("n1").getPort());
            assertThat(watch.look()).as("it is reported once").isEmpty();
        }
    }

    @Test
    void a_connection_that_came_and_went_between_two_looks_is_found() throws Exception {
        try (BypassWatch watch = fabric.watchForBypass(ISOLATING_N1, cluster::pids)) {
            talkBriefly("n3", cluster.address("n1"));

            assertThat(watch.look())
                    .singleElement()
                    .asString()
                    .startsWith("n1 was dialed at 127.0.0.1:"
                            + cluster.address("n1").getPort())
                    .contains("1 short-lived direct connection ");
        }
    }

    @Test
    void earlier_connections_and_those_of_the_proxies_and_of_minos_are_no_bypass() throws Exception {
        talkBriefly("n3", cluster.address("n1"));
        try (BypassWatch watch = fabric.watchForBypass(ISOLATING_N1, cluster::pids)) {
            talkBriefly("n2", fabric.advertisedPeers("n1").getFirst());
            talkBriefly("n1", fabric.advertisedPeers("n1").getFirst());
            talkBriefly("n3", fabric.clientProxy("n1"));
            assertThat(watch.look()).isEmpty();

            assertThat(access.during(() -> cluster.answers("n1", Duration.ofSeconds(20))))
                    .isTrue();

            assertThat(watch.look()).isEmpty();
        }
    }

    @Test
    void a_node_that_receives_datagrams_may_have_been_reached() throws Exception {
        var gossip = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), cluster.node("n2").bindUdp());
        try (BypassWatch across = fabric.watchForBypass(ISOLATING_N1, cluster::pids);
                BypassWatch beside = fabric.watchForBypass(List.of(new Way("n2", "n1")), cluster::pids);
                var sender = new DatagramSocket()) {
            sender.send(new DatagramPacket(new byte[1], 1, gossip));
            sender.setSoTimeout(20_000);
            sender.receive(new DatagramPacket(new byte[1], 1));

            assertThat(across.look())
                    .singleElement()
                    .asString()
                    .startsWith("n2 receives UDP at 127.0.0.1:" + gossip.getPort());
            assertThat(beside.look()).isEmpty();
        }
    }
}
