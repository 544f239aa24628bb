package io.minos.nemesis.network.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.Disturbance;
import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.network.NamespaceNetwork;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.testkit.Prerequisites;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Moves n1 and n2, which n3 dials. Skipped unless this process may make namespaces. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
class NodeAddressesTest {
    private static final int PORT = 2380;
    /** Answers every connection and datagram with the node's name, at whatever address the node has. */
    private static final String SERVER = """
            import os, select, socket, sys
            tcp = socket.create_server(("", 2380))
            udp = socket.socket(type=socket.SOCK_DGRAM)
            udp.bind(("", 2380))
            if child := os.fork():
                print(child, flush=True)
                os._exit(0)
            os.closerange(0, 3)
            while True:
                for ready in select.select([tcp, udp], [], [])[0]:
                    link, sender = udp.recvfrom(99) if ready is udp else tcp.accept()
                    name = sys.argv[1].encode()
                    udp.sendto(name, sender) if ready is udp else (link.send(name), link.close())
            """;

    private static final String CLIENT = """
            import socket, sys
            protocol, host, seconds = sys.argv[1:]
            link = socket.socket(type=socket.SOCK_DGRAM if protocol == "udp" else socket.SOCK_STREAM)
            link.settimeout(float(seconds))
            try:
                link.connect((host, 2380))
                protocol == "udp" and link.send(b"?")
                print(link.recv(99).decode())
            except socket.timeout:
                print("silence")
            """;
    private static final String SOON = "0.2";
    private static final String PATIENTLY = "30";
    private static final String N1 = NameServer.name("n1");
    private static final List<Way> TO_N1 = List.of(new Way("n3", "n1"));

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Namespaces namespaces;
    private NamespaceNetwork network;
    private NodeAddresses addresses;

    @BeforeAll
    void open() throws IOException {
        Prerequisites.assumeNetworkNamespaces();
        Prerequisites.assumePrograms("python3", "dnsmasq");
        namespaces = Namespaces.withNames(3);
        opened.push(namespaces);
        List<NodeAddress> nodes = IntStream.range(0, 3)
                .mapToObj(node -> {
                    var fixed = new InetSocketAddress(NodeAddresses.fixed(namespaces, node), PORT);
                    return new NodeAddress("n" + (node + 1), fixed, fixed);
                })
                .toList();
        network = new NamespaceNetwork(namespaces, nodes, Optional.empty(), new SplittableRandom(1));
        opened.push(network);
        addresses = new NodeAddresses(namespaces, network, nodes);
        for (int node = 0; node < 2; node++) {
            Held server = Held.on(
                    namespaces.host(node),
                    "pid=$(python3 -c \"$@\") || exit 1",
                    "kill -KILL $pid",
                    SERVER,
                    "n" + (node + 1));
            opened.push(server::letGo);
        }
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    private String ask(String protocol, String host, String seconds) throws IOException {
        return namespaces.host(2).run(Duration.ofSeconds(60), "python3 -c \"$@\"", CLIENT, protocol, host, seconds);
    }

    private String askAsClient(String node) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(network.fabric().clientProxy(node));
            socket.setSoTimeout(30_000);
            return new String(socket.getInputStream().readNBytes(2), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void the_old_address_falls_silent_while_the_name_the_link_and_the_clients_follow() throws IOException {
        String old = namespaces.address(0);
        assertThat(ask("tcp", old, PATIENTLY)).isEqualTo("n1");

        addresses.move(List.of("n1"), false);

        long dials = network.dials(TO_N1);
        assertThat(ask("tcp", old, SOON)).isEqualTo("silence");
        assertThat(ask("udp", old, SOON)).isEqualTo("silence");
        assertThat(ask("tcp", NodeAddresses.fixed(namespaces, 0), SOON)).isEqualTo("silence");
        assertThat(ask("tcp", N1, PATIENTLY)).isEqualTo("n1");
        assertThat(network.dials(TO_N1)).isEqualTo(dials + 1);
        assertThat(askAsClient("n1")).isEqualTo("n1");
        assertThat(addresses.listener("n1")).contains(new InetSocketAddress(namespaces.address(0), PORT));
        assertThat(addresses.listener("n3")).isEmpty();
    }

    @Test
    void after_a_swap_the_old_address_reaches_the_other_node() throws IOException {
        String ofN1 = namespaces.address(0);
        String ofN2 = namespaces.address(1);

        addresses.move(List.of("n1", "n2"), true);

        assertThat(ask("tcp", ofN1, PATIENTLY)).isEqualTo("n2");
        assertThat(ask("udp", ofN2, PATIENTLY)).isEqualTo("n1");
        assertThat(ask("tcp", N1, PATIENTLY)).isEqualTo("n1");
        assertThat(askAsClient("n2")).isEqualTo("n2");
    }

    @Test
    void a_single_node_swaps_into_the_address_that_another_has_left() throws IOException {
        String ofN2 = namespaces.address(1);
        addresses.move(List.of("n2"), false);

        addresses.move(List.of("n1"), true);

        assertThat(ask("tcp", ofN2, PATIENTLY)).isEqualTo("n1");
    }

    @Test
    void faults_in_force_follow_a_node_and_keep_their_counts() throws IOException {
        Disturbance cut = network.interference("f1", TO_N1);
        PacketFilter loss = network.filter("f2", List.of(new Way("n2", "n3")));
        try {
            cut.blackhole();
            loss.lose(1);
            assertThat(ask("udp", NameServer.name("n2"), SOON)).isEqualTo("silence");

            addresses.move(List.of("n1", "n2"), false);

            assertThat(ask("udp", N1, SOON)).isEqualTo("silence");
            assertThat(ask("tcp", N1, SOON)).isEqualTo("silence");
            assertThat(ask("udp", NameServer.name("n2"), SOON)).isEqualTo("silence");
            assertThat(Deadline.await(Duration.ofSeconds(30), () -> hit(loss) >= 2))
                    .isTrue();
        } finally {
            cut.lift();
            loss.lift();
        }

        assertThat(ask("udp", N1, PATIENTLY)).isEqualTo("n1");
    }

    private static long hit(PacketFilter filter) {
        try {
            return filter.hit();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
