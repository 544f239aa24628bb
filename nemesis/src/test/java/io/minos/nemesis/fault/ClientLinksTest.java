package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.Eventually;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.TcpClient;
import io.minos.nemesis.testkit.TcpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults between the clients and a single server, of which Minos knows only the address. */
@Timeout(60)
final class ClientLinksTest {
    private static final Duration LATENCY = Duration.ofMillis(100);

    /** The times at which the server has received a byte. */
    private final BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();

    private final AtomicReference<InetSocketAddress> address = new AtomicReference<>();
    private TcpServer server;
    private Fabric fabric;
    private Nemesis nemesis;

    private record OneNode(List<String> nodes) implements Nodes {
        @Override
        public boolean answers(String node, Duration deadline) {
            return true;
        }
    }

    @BeforeEach
    void open() throws IOException {
        server = new TcpServer(socket -> {
            for (int read = socket.getInputStream().read();
                    read >= 0;
                    read = socket.getInputStream().read()) {
                arrivals.add(System.nanoTime());
                socket.getOutputStream().write(read);
            }
        });
        address.set(server.address());
        fabric = Fabric.forClients(List.of("n1"), node -> address.get(), new SplittableRandom(1));
        nemesis = new Nemesis(
                Capabilities.of(new OneNode(List.of("n1"))).with(Fabric.class, fabric),
                new ListRecorder(),
                new SplittableRandom(1));
    }

    @AfterEach
    void close() throws IOException {
        nemesis.healAll();
        fabric.close();
        server.close();
    }

    private static FaultSpec spec(FaultKind kind) {
        return FaultSpec.of(kind, Target.parse("n1"));
    }

    private static List<String> details(ActiveFault fault, Weight weight) {
        return fault.evidence().stream()
                .filter(one -> one.weight() == weight)
                .map(Evidence::detail)
                .toList();
    }

    private TcpClient client() throws IOException {
        return new TcpClient(fabric.clientProxy("n1"));
    }

    @ParameterizedTest
    @CsvSource({"out, 0, 1, n1→clients", "in, 1, 0, clients→n1", "both, 1, 1, clients→n1 n1→clients"})
    void latency_delays_the_given_direction(String direction, int ofRequest, int ofResponse, String ways)
            throws Exception {
        ActiveFault fault = nemesis.inject(spec(FaultKind.CLIENT_LATENCY).with("direction", direction));
        try (TcpClient client = client()) {
            long sent = System.nanoTime();
            assertThat(client.ask("a")).isEqualTo("a");
            long returned = System.nanoTime();
            long arrived = arrivals.take();

            assertThat(arrived - sent).isGreaterThanOrEqualTo(ofRequest * LATENCY.toNanos());
            assertThat(returned - arrived).isGreaterThanOrEqualTo(ofResponse * LATENCY.toNanos());
            nemesis.heal(fault);
            assertThat(client.ask("b")).as("the connection outlives the fault").isEqualTo("b");
        }

        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(details(fault, Weight.FOR))
                .extracting(detail -> detail.split(": a probe took ", -1)[0])
                .containsExactly(ways.split(" ", -1));
    }

    @Test
    void a_request_arrives_and_its_response_is_lost_for_good() throws Exception {
        try (TcpClient client = client()) {
            assertThat(client.ask("a")).isEqualTo("a");
            arrivals.clear();
            ActiveFault fault = nemesis.inject(spec(FaultKind.RESPONSE_LOSS));

            client.send("b");
            assertThat(arrivals.poll(20, TimeUnit.SECONDS)).isNotNull();
            assertThat(client.silentFor(LATENCY)).isTrue();
            nemesis.heal(fault);

            // An open connection would hand the next response to the request whose own was lost.
            assertThat(client.read(1)).isEmpty();
            assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
            assertThat(details(fault, Weight.FOR))
                    .contains("n1→clients: 1 bytes went in, none came out")
                    .anyMatch(detail -> detail.startsWith("n1→clients: a probe passed downstream before the cut"));
        }
        try (TcpClient client = client()) {
            assertThat(client.ask("c")).isEqualTo("c");
        }
    }

    @ParameterizedTest
    @CsvSource({"CLIENT_LATENCY", "RESPONSE_LOSS"})
    @Tag("long")
    void a_fault_has_no_effect_if_the_clients_bypass_the_proxy(FaultKind kind) throws IOException {
        ActiveFault fault = nemesis.inject(spec(kind));
        try (TcpClient direct = new TcpClient(server.address())) {
            assertThat(direct.ask("a")).isEqualTo("a");
        }
        nemesis.heal(fault);

        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST))
                .singleElement()
                .asString()
                .startsWith("no traffic of a client passed the proxy on [n1→clients]");
    }

    /** Looks up the node through the proxy all the time, as the clients of brokers do, and records only requests. */
    @ParameterizedTest
    @CsvSource({
        "CLIENT_PARTITION, true",
        "RESPONSE_LOSS, true",
        "CLIENT_LATENCY, true",
        "CLIENT_RESET, true",
        "RESPONSE_LOSS, false",
        "CLIENT_LATENCY, false",
        "CLIENT_RESET, false"
    })
    @Tag("long")
    void background_traffic_at_the_proxy_is_no_evidence(FaultKind kind, boolean bypasses, @TempDir Path directory)
            throws IOException {
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            nemesis = new Nemesis(
                    Capabilities.of(new OneNode(List.of("n1"))).with(Fabric.class, fabric),
                    history,
                    new SplittableRandom(1));
            // A repeated, optional fault does not wait for a hit at its heal.
            ActiveFault fault = nemesis.inject(new FaultSpec(
                    kind,
                    Target.parse("n1"),
                    kind == FaultKind.CLIENT_RESET ? Map.of("interval", "1ms") : Map.of(),
                    new Trigger.Every(Duration.ZERO, Duration.ofSeconds(9)),
                    Duration.ofSeconds(1),
                    true));
            Recorder proxied = bypasses ? new ListRecorder() : history;
            Eventually.await()
                    .until(() -> !isAnswered(proxied, fabric.clientProxy("n1")) || kind == FaultKind.CLIENT_LATENCY);
            for (int i = 0; bypasses && i < 50; i++) {
                var write = new Action.Write("key", "value");
                Stream.of(Event.Type.INVOKE, Event.Type.OK)
                        .forEach(type -> history.record("0", "n1", type, write.f(), write, null, null));
            }
            nemesis.heal(fault);

            assertThat(fault.effective()).as(fault.evidence().toString()).isEqualTo(!bypasses);
        }
    }

    /** Sends and records one request. */
    private static boolean isAnswered(Recorder recorder, InetSocketAddress address) {
        var write = new Action.Write("key", "value");
        recorder.record("0", "n1", Event.Type.INVOKE, write.f(), write, null, null);
        boolean answered;
        try (TcpClient client = new TcpClient(address)) {
            client.send("a");
            answered = !client.silentFor(LATENCY.multipliedBy(4));
        } catch (IOException e) {
            answered = false;
        }
        recorder.record("0", "n1", answered ? Event.Type.OK : Event.Type.INFO, write.f(), write, null, null);
        return answered;
    }

    @Test
    void the_proxy_follows_a_node_to_its_new_address() throws IOException {
        address.set(InetSocketAddress.createUnresolved("gone.invalid", 1));
        try (TcpClient client = client()) {
            assertThat(client.read(1)).isEmpty();
        }
        try (TcpServer moved = TcpServer.echo()) {
            address.set(moved.address());
            try (TcpClient client = client()) {
                assertThat(client.ask("a")).isEqualTo("a");
            }
        }
        assertThat(server.accepted()).isZero();
    }
}
