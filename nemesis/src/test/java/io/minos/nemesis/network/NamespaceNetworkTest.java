package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.net.InetSocketAddress;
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

/** Nodes that use ports of which Minos was never told. Skipped unless this process may make namespaces. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
class NamespaceNetworkTest {
    /** Answers every connection and datagram with its own port and the sender's address. Between them, all bits. */
    private static final String SERVER = """
            import os, select, socket
            listeners = [socket.create_server(("", port)) for port in (0x5555, 0xAAAA)]
            udp = socket.socket(type=socket.SOCK_DGRAM)
            udp.bind(("", 8301))
            if child := os.fork():
                print(child, flush=True)
                os._exit(0)
            os.closerange(0, 3)
            while True:
                for ready in select.select(listeners + [udp], [], [])[0]:
                    link, sender = udp.recvfrom(99) if ready is udp else ready.accept()
                    answer = f"{ready.getsockname()[1]} {sender[0]}".encode()
                    udp.sendto(answer, sender) if ready is udp else (link.send(answer), link.close())
            """;

    private static final String CLIENT = """
            import socket, sys
            protocol, address, port, seconds = sys.argv[1:]
            link = socket.socket(type=socket.SOCK_DGRAM if protocol == "udp" else socket.SOCK_STREAM)
            link.settimeout(float(seconds))
            try:
                link.connect((address, int(port)))
                protocol == "udp" and link.send(b"?")
                print(link.recv(99).decode())
            except ConnectionRefusedError:
                print("refused")
            except socket.timeout:
                print("silence")
            """;
    private static final String SOON = "0.2";
    private static final String PATIENTLY = "30";
    private static final Way THERE = new Way("n1", "n2");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Namespaces namespaces;
    private NamespaceNetwork network;

    @BeforeAll
    void open() throws IOException {
        Prerequisites.assumeNetworkNamespaces();
        Prerequisites.assumePrograms("python3");
        namespaces = Namespaces.open(3);
        opened.push(namespaces);
        List<NodeAddress> nodes = IntStream.range(0, 3)
                .mapToObj(node -> new NodeAddress(
                        "n" + (node + 1),
                        new InetSocketAddress(namespaces.address(node), 2380),
                        new InetSocketAddress(namespaces.address(node), 2379)))
                .toList();
        network = new NamespaceNetwork(namespaces, nodes, Optional.empty(), new SplittableRandom(1));
        opened.push(network);
        Held server = Held.on(namespaces.host(1), "pid=$(python3 -c \"$1\") || exit 1", "kill -KILL $pid", SERVER);
        opened.push(server::letGo);
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    private String askN2(int from, String protocol, int port, String seconds) throws IOException {
        return namespaces
                .host(from)
                .run(
                        Duration.ofSeconds(60),
                        "python3 -c \"$@\"",
                        CLIENT,
                        protocol,
                        namespaces.address(1),
                        Integer.toString(port),
                        seconds);
    }

    @Test
    void a_connection_to_any_port_runs_through_its_link_and_keeps_its_source_address() throws IOException {
        long dials = network.dials(List.of(THERE));

        assertThat(askN2(0, "tcp", 0x5555, PATIENTLY)).isEqualTo(0x5555 + " " + namespaces.address(0));
        assertThat(askN2(0, "tcp", 0xAAAA, PATIENTLY)).isEqualTo(0xAAAA + " " + namespaces.address(0));
        assertThat(askN2(2, "tcp", 0xAAAA, PATIENTLY)).isEqualTo(0xAAAA + " " + namespaces.address(2));
        assertThat(network.dials(List.of(THERE))).isEqualTo(dials + 2);
    }

    @Test
    void a_dial_to_a_closed_port_is_refused_and_never_accepted() throws IOException {
        assertThat(askN2(0, "tcp", 2380, PATIENTLY)).isEqualTo("refused");
    }

    @Test
    void a_cut_stops_connections_datagrams_and_refusals_on_its_way_alone() throws IOException {
        Disturbance cut = network.interference("f1", List.of(THERE));
        cut.blackhole();
        try {
            Traffic before = network.traffic(List.of(THERE)).get(THERE);

            assertThat(askN2(0, "udp", 8301, SOON)).isEqualTo("silence");
            Traffic datagram = network.traffic(List.of(THERE)).get(THERE).since(before);
            assertThat(datagram.offered()).isPositive();
            assertThat(datagram.delivered()).isZero();
            assertThat(askN2(0, "tcp", 0x5555, SOON)).isEqualTo("silence");
            assertThat(askN2(0, "tcp", 2380, SOON)).isEqualTo("silence");
            assertThat(askN2(2, "udp", 8301, PATIENTLY)).isEqualTo("8301 " + namespaces.address(2));
        } finally {
            cut.lift();
        }

        assertThat(askN2(0, "udp", 8301, PATIENTLY)).isEqualTo("8301 " + namespaces.address(0));
        assertThat(askN2(0, "tcp", 0x5555, PATIENTLY)).isEqualTo(0x5555 + " " + namespaces.address(0));
    }

    @Test
    void loss_hits_the_packets_that_come_from_the_relay() throws IOException {
        PacketFilter filter = network.filter("f2", List.of(THERE.back()));
        filter.lose(1);
        try {
            assertThat(askN2(0, "tcp", 0x5555, SOON)).isEqualTo("silence");
            assertThat(filter.hit()).isPositive();
        } finally {
            filter.lift();
        }
    }
}
