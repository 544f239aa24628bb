package io.minos.scenarios.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.process.JavaCommand;
import io.minos.reports.serve.ReportServer;
import io.minos.scenarios.ScenarioRun;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.console.LauncherProcess;
import io.minos.scenarios.run.DrivenRun;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SimpleStore;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This JVM's descriptors and threads stay level over 1,000 calls through each interface. JUnit's has its own test. */
@Isolated
@Timeout(180)
@Tag("long")
public final class ResourceLevelsTest {
    private static final int CALLS = 1_000;
    /** A load makes new clients too, for its probes, watches and vanishing clients. */
    private static final int CALLS_PER_CLIENT = 10;
    /** Pools may still grow a little. A leak of one for each client would be five times as much. */
    private static final int GROWTH_MAX = 20;

    private static final String ADAPTER = """
            $| = 1;
            while (<STDIN>) {
                my %field = /"(\\w+)":("[^"]*"|-?\\d+)/g;
                my ($type, $old) = (substr($field{type}, 1, -1), $data{$field{key}});
                my $error = $type =~ /read|cas/ && !defined $old ? 20 : $type eq 'cas' && $old ne $field{from} ? 22 : 0;
                $data{$field{key}} = $field{to} // $field{value} if !$error && $type =~ /write|cas/;
                my $body = $error ? qq("error","code":$error) : qq("${type}_ok","value":) . ($old // 0);
                print qq({"src":"n1","dest":$field{src},"body":{"type":$body,"in_reply_to":$field{msg_id}}}\\n);
            }
            """;

    @TempDir
    Path directory;

    /** A server that sends each line back, so that it has no keys and accepts every write. */
    public static final class EchoStore extends SimpleStore<Socket> {
        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            return words(
                    "perl",
                    "-MIO::Socket::INET",
                    "-e",
                    "my $server = IO::Socket::INET->new(LocalAddr => shift,"
                            + " Listen => 99, ReuseAddr => 1); $SIG{CHLD} = 'IGNORE'; while (1) { my $client = $server->accept"
                            + " or next; next if fork; print $client $_ while <$client>; exit }",
                    node.client());
        }

        @Override
        public Socket connect(InetSocketAddress address) throws IOException {
            return new Socket(address.getAddress(), address.getPort());
        }

        @Override
        public @Nullable String read(Socket socket, String key) throws IOException {
            write(socket, key, "");
            return null;
        }

        @Override
        public void write(Socket socket, String key, String value) throws IOException {
            socket.getOutputStream().write((key + "\n").getBytes(UTF_8));
            var echo = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            Objects.requireNonNull(echo.readLine());
        }
    }

    private record Level(int descriptors, int threads) {
        static Level now() {
            return new Level(
                    Objects.requireNonNull(new File("/proc/self/fd").list()).length,
                    ManagementFactory.getThreadMXBean().getThreadCount());
        }

        /** Connections are closed in the background. */
        void assertKept(int growthMax) {
            await().atMost(Duration.ofSeconds(20)).pollInSameThread().untilAsserted(() -> {
                assertThat(now().descriptors).as("descriptors").isLessThanOrEqualTo(descriptors + growthMax);
                assertThat(now().threads).as("threads").isLessThanOrEqualTo(threads + growthMax);
            });
        }
    }

    private static void send(ManagedCluster cluster, int calls) {
        for (int sent = 0; sent < calls; sent += CALLS_PER_CLIENT) {
            Store client = cluster.connect("n1", Duration.ofSeconds(20));
            for (int i = 0; i < CALLS_PER_CLIENT; i++) {
                Action request = i == 0 ? new Action.Write("r/" + sent, "v1") : new Action.Read("r/" + sent);
                assertThat(client.perform(Operation.request(request)).join().problem())
                        .isEmpty();
            }
            client.disconnect();
        }
    }

    private Path scenario(String cluster) throws IOException {
        Files.writeString(directory.resolve("adapter.pl"), ADAPTER);
        return Files.writeString(
                directory.resolve("store.yaml"),
                "name: store\nworkloads: [{kind: register}]\n" + "rate: 500\nduration: 500ms\ncluster: {nodes: 1, "
                        + cluster + "}\n");
    }

    private void assertLevel(String cluster) throws IOException {
        Scenario scenario = ScenarioFile.read(scenario(cluster));
        var spec = new ClusterSpec(
                new RunEnvironment() {}.program(scenario.cluster().target()),
                scenario.cluster(),
                directory.resolve("run/nodes"),
                Optional.empty(),
                new SplittableRandom(1),
                Set.of(),
                false);
        try (var nodes = new ManagedCluster(spec);
                var run = new DrivenRun(
                        directory.resolve("run"), nodes, JsonNodeFactory.instance.objectNode(), new Progress())) {
            send(nodes, CALLS / 10);
            Level before = Level.now();

            send(nodes, CALLS);

            before.assertKept(GROWTH_MAX);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "embedded: true, adapter: perl adapter.pl",
                "target: io.minos.scenarios.cluster.ResourceLevelsTest$EchoStore",
                "gateway: 0%",
                "gateway: 100%"
            })
    void an_adapter_a_simple_store_and_both_clients_of_etcds_api(String cluster) throws IOException {
        assertLevel(cluster);
    }

    @ParameterizedTest
    @CsvSource({
        "redis, redis-server",
        "nats, nats-server",
        "zookeeper, /usr/share/zookeeper/bin/zkServer.sh",
        "postgres, pg_ctlcluster",
        "kubernetes, kube-apiserver"
    })
    @Tag("programs")
    void the_clients_of_built_in_stores(String store, String program) throws IOException {
        StoreRuns.assumeInstalled(program);

        assertLevel("target: " + store);
    }

    @Test
    void a_run_with_too_few_descriptors_names_the_limit_and_does_not_blame_the_store() throws Exception {
        Path file = scenario("embedded: true, adapter: perl adapter.pl");
        Path console = directory.resolve("console");
        Process minos = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n 300; exec \"$@\"",
                        "-",
                        JavaCommand.PROGRAM,
                        "-XX:-UsePerfData",
                        "-XX:TieredStopAtLevel=1",
                        "-D" + LauncherProcess.PROPERTY + "="
                                + ProcessHandle.current().pid(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "run",
                        file.toString(),
                        "--concurrency",
                        "100",
                        "--out",
                        directory + "/run")
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
        try {
            assertThat(minos.waitFor()).as(Files.readString(console)).isEqualTo(255);
        } finally {
            minos.destroyForcibly();
        }

        assertThat(console)
                .content()
                .doesNotContain("interrupted", "Exception", "INVALID")
                .endsWith("minos: too few file descriptors: the limit on open files (ulimit -n) is 300;"
                        + " raise it, or use fewer clients, nodes or jobs\n");
    }

    /** Returns the number of its calls. */
    private long run(Path file, int number) throws IOException, InterruptedException {
        Judgement judgement = ScenarioRun.of(file.toString()).seed(number).run(directory.resolve("runs/" + number));
        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
        return judgement.counts().operations();
    }

    @Test
    void a_jvm_that_makes_run_after_run_and_then_serves_their_reports() throws Exception {
        Path file = scenario("embedded: true, adapter: perl adapter.pl");
        Files.writeString(file, Files.readString(file) + "faults: [{kind: pause, at: 100ms, for: 50ms}]\n");
        run(file, 0);
        run(file, 1);
        Level before = Level.now();

        int next = 2;
        for (long calls = 0; calls < CALLS || next < 6; next++) {
            calls += run(file, next);
        }

        before.assertKept(3);
        assertServingIsLevel();
    }

    private void assertServingIsLevel() throws IOException {
        try (ReportServer server = ReportServer.start(directory.resolve("runs"), 0)) {
            fetch(server, CALLS / 10);
            Level before = Level.now();

            fetch(server, CALLS);

            before.assertKept(GROWTH_MAX);
        }
    }

    private static void fetch(ReportServer server, int calls) throws IOException {
        List<String> paths = List.of("/", "/runs/0/", "/runs/1/report.html", "/runs/1/history.jsonl");
        for (int call = 0; call < calls; call++) {
            try (InputStream page =
                    server.uri().resolve(paths.get(call % paths.size())).toURL().openStream()) {
                assertThat(page.readAllBytes()).isNotEmpty();
            }
        }
    }
}
