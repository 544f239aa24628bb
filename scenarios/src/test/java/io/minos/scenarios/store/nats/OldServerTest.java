package io.minos.scenarios.store.nats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy makes the installed server report an older version, and ignore the header that NATS 2.11 has added. */
@Timeout(120)
@Tag("programs")
class OldServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Pattern LISTENS = Pattern.compile("client connections on [\\d.]+:(\\d+)\\s");
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    @TempDir
    static Path directory;

    private static Process server;
    private static int port;

    @BeforeAll
    static void startServer() throws IOException {
        StoreRuns.assumeInstalled("nats-server");
        Path log = directory.resolve("log");
        server = new ProcessBuilder("nats-server", "--js", "--addr=127.0.0.1", "--port=-1", "--store_dir=" + directory)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(log).contains("Server is ready"));
        port = Integer.parseInt(LISTENS.matcher(Files.readString(log))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    @AfterAll
    static void stopServer() {
        THREADS.shutdownNow();
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }

    private static ServerSocket proxy(String version) throws IOException {
        var listener = new ServerSocket(0, 50, LOOPBACK);
        String header = version.startsWith("2.11") ? "Sequence-Subject" : "Sequence-Ignored";
        THREADS.execute(new FutureTask<Void>(() -> {
            while (true) {
                Socket client = listener.accept();
                var target = new Socket(LOOPBACK, port);
                copy(client, target, sent -> sent.replace("Sequence-Subject", header));
                copy(target, client, sent -> sent.replaceAll("(INFO .*?\"version\":\")[^\"]*", "$1" + version));
            }
        }));
        return listener;
    }

    private static void copy(Socket from, Socket to, UnaryOperator<String> change) {
        THREADS.execute(new FutureTask<Void>(() -> {
            try (from;
                    to) {
                byte[] bytes = new byte[1 << 16];
                for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                    String sent = new String(bytes, 0, count, ISO_8859_1);
                    to.getOutputStream().write(change.apply(sent).getBytes(ISO_8859_1));
                }
            }
            return null;
        }));
    }

    private static NatsNodes nodes(InetSocketAddress address) {
        List<InetSocketAddress> peers = List.of(address, address);
        return new NatsNodes(
                List.of(new NodePlace("n1", directory, peers, address, Map.of("n1", peers), OptionalLong.empty())),
                node -> true);
    }

    private static Action answer(Store store, Action request) {
        var outcome = store.perform(Operation.request(request)).join();
        return outcome.success()
                .orElseThrow(() -> new AssertionError(request.says() + ": " + outcome))
                .told();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.4", "2.11.0"})
    void a_fence_confirms_the_last_revision_of_a_key_and_no_other(String version) throws IOException {
        try (ServerSocket proxy = proxy(version)) {
            var address = (InetSocketAddress) proxy.getLocalSocketAddress();
            NatsNodes nodes = nodes(address);
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> nodes.serves("n1"));
            Store store = nodes.connect("n1", Map.of("n1", address), TIMEOUT);
            String key = "k" + version.replace(".", "");

            assertThat(((Action.Read) answer(store, new Action.Read(key)))
                            .seen()
                            .missing())
                    .isTrue();
            answer(store, new Action.Write(key, "a"));
            assertThat(((Action.Read) answer(store, new Action.Read(key)))
                            .seen()
                            .value())
                    .isEqualTo("a");
            assertThat(((Action.Cas) answer(store, new Action.Cas(key, "b", "c"))).succeeded())
                    .isFalse();
            store.disconnect();

            try (var bucket = new Bucket(address, TIMEOUT, () -> {})) {
                var confirmation = new ConfirmedReads(bucket, () -> version.startsWith("2.11"));
                long outdated = bucket.put(key, "b");
                // The first attempt may skip revisions that the bucket has dropped, and is then inconclusive.
                Awaitility.await().ignoreExceptions().until(() -> confirmation.fence(key, outdated) > outdated);
                long last = bucket.put(key, "c");
                assertThatThrownBy(() -> confirmation.fence(key, outdated)).hasMessageContaining(NatsStore.CONFLICT);
                assertThat(confirmation.fence(key, last)).isGreaterThan(last);
            }
        }
    }

    @Test
    void a_server_that_reports_a_version_before_2_10_is_refused() throws IOException {
        try (ServerSocket proxy = proxy("2.9.10")) {
            NatsNodes nodes = nodes((InetSocketAddress) proxy.getLocalSocketAddress());
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> nodes.serves("n1") || nodes.diagnose("n1").isPresent());

            assertThat(nodes.serves("n1")).isFalse();
            assertThat(nodes.diagnose("n1").orElseThrow()).contains("2.9.10", "too old");
        }
    }

    @Test
    void operator_actions_that_need_2_11_are_skipped_before_it() {
        assertThat(ReplicatedProgram.actionsOf(new NatsKind().clients("2.10.29")))
                .contains(OperatorAction.COMPACT)
                .doesNotContain(OperatorAction.EXPIRE, OperatorAction.TRANSFER_LEADER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.11.0", "2.11.1"})
    void expiry_is_skipped_if_an_existing_stream_cannot_allow_ttls(String version) {
        assertThat(ReplicatedProgram.actionsOf(new NatsKind().clients(version)))
                .contains(OperatorAction.TRANSFER_LEADER)
                .doesNotContain(OperatorAction.EXPIRE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.11.2", "2.11.10", "2.11-alpine", "2.12.0", "latest"})
    void later_versions_get_all_operator_actions(String version) {
        assertThat(ReplicatedProgram.actionsOf(new NatsKind().clients(version))).isEqualTo(NatsOperator.ACTIONS);
    }
}
