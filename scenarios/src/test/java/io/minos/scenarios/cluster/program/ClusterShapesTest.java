package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.LogStore;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.QueueStore;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Embedded engines, and existing clusters behind a user's own clients. */
@Timeout(120)
public class ClusterShapesTest {
    private static final Path EXAMPLES = Manual.ROOT.resolve("examples").toAbsolutePath();

    @TempDir
    Path directory;

    /** Keeps its queues and logs in memory. A lossy one drops every fifth message of the load. */
    public static final class Broker extends SimpleStore<String> implements QueueStore<String>, LogStore<String> {
        private final Map<String, List<String>> messages = new HashMap<>();
        private boolean lossy;
        private int sent;

        @Override
        public StoreProgram program(String detail) {
            lossy = detail.equals("lossy");
            return this;
        }

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            throw new AssertionError("the cluster exists");
        }

        @Override
        public String connect(InetSocketAddress address) {
            return "";
        }

        private List<String> of(String name) {
            return messages.computeIfAbsent(name, any -> new ArrayList<>());
        }

        @Override
        public synchronized long send(String connection, String log, String message) {
            int offset = of(log).size();
            if (!lossy || ++sent % 5 > 0) of(log).add(message);
            return offset;
        }

        @Override
        public synchronized List<Map.Entry<Long, String>> poll(String connection, String log, long offset) {
            return IntStream.range((int) offset, of(log).size())
                    .mapToObj(i -> Map.entry((long) i, of(log).get(i)))
                    .toList();
        }

        @Override
        public void enqueue(String connection, String queue, String message) {
            send(connection, queue, message);
        }

        @Override
        public synchronized @Nullable String dequeue(String connection, String queue) {
            return of(queue).isEmpty() ? null : of(queue).remove(0);
        }

        @Override
        public synchronized void removeRunData(String connection, String prefix) {
            assertThat(messages.keySet()).allMatch(name -> name.startsWith(prefix));
        }
    }

    private String run(int exit, String yaml, String... options) throws IOException {
        Path file = Files.writeString(
                directory.resolve("own.yaml"),
                "name: own\nconcurrency: 2\nduration: 1s\n" + yaml.replace("EXAMPLES", EXAMPLES.toString()));
        var out = new StringWriter();
        String[] line = Stream.concat(
                        Stream.of("run", file.toString(), "--out", directory + "/run"), Stream.of(options))
                .toArray(String[]::new);
        assertThat(Cli.execute(line, new PrintWriter(out), new PrintWriter(out)))
                .as(out::toString)
                .isEqualTo(exit);
        return out.toString();
    }

    private static ServerSocket listener() throws IOException {
        return new ServerSocket(0, 1_000, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    private static void assumePython() {
        assumeTrue(Exec.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");
    }

    @ParameterizedTest
    @CsvSource({"sound, VALID", "lossy, INVALID"})
    @Tag("long")
    void the_queues_and_logs_of_a_class_are_judged_in_an_existing_cluster(String broker, Verdict verdict)
            throws IOException {
        try (ServerSocket node = listener()) {
            assertThat(run(
                            verdict.exitCode(),
                            "workloads: [{kind: total-queue}, {kind: kafka}]",
                            "--target",
                            Broker.class.getName() + ":" + broker,
                            "--attach",
                            "127.0.0.1:" + node.getLocalPort()))
                    .containsPattern(" " + verdict + " +\\S*kafka")
                    .containsPattern(" " + verdict + " +\\S*total-queue")
                    .contains("Removed: the run's keys under minos/run-");
        }
    }

    @Test
    @Tag("programs")
    void an_attached_adapter_leaves_only_the_keys_of_others() throws IOException {
        assumePython();
        Path sql = Files.writeString(directory.resolve("sql.py"), """
                import sqlite3, sys
                print(sqlite3.connect(sys.path[0] + "/db", isolation_level=None).execute(sys.argv[1]).fetchall())
                """);
        UnaryOperator<String> query = text -> Exec.ask(List.of("python3", sql.toString(), text), Duration.ofSeconds(60))
                .text();
        assertThat(query.apply("CREATE TABLE kv (k PRIMARY KEY, v)")).isEqualToIgnoringNewLines("[]");
        assertThat(query.apply("INSERT INTO kv VALUES ('r/0', 'theirs')")).isEqualToIgnoringNewLines("[]");
        try (ServerSocket one = listener();
                ServerSocket other = listener()) {
            assertThat(run(
                            0,
                            """
                    cluster:
                      start: "false"
                      setup: "false"
                      adapter: python3 'EXAMPLES/sqlite/adapter.py' db OFF
                      teardown: python3 sql.py "DELETE FROM kv WHERE k GLOB '{prefix}*'"
                      clientRouting: true
                      speaks: [lin-kv, g-set]
                    workloads: [{kind: register}, {kind: set}]
                    faults:
                      - kind: command
                        target: n2
                        for: 500ms
                        inject: touch DIR/{container}
                        heal: rm -f DIR/{container}
                        evidence: test -e DIR/kv-1
                        parameters: {containers: kv-0 kv-1}
                    """.replace("DIR", directory.toString()),
                            "--yes",
                            "--attach",
                            "127.0.0.1:" + one.getLocalPort() + ",127.0.0.1:" + other.getLocalPort()))
                    .contains("Skipped workloads: set", "Removed: ");
        }
        assertThat(directory.resolve("run/result.json")).content().contains("own copies were not compared");
        assertThat(query.apply("SELECT * FROM kv")).isEqualToIgnoringWhitespace("[('r/0', 'theirs')]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            adapter: cat                                   | needs a command cluster.teardown
            adapter: cat, teardown: "x {prefix}", setup: x | cluster.setup is for a cluster that Minos starts
            adapter: cat, teardown: "x {prefix}"           | needs the parameter containers
            """)
    void an_unsafe_attachment_is_refused(String fields, String reason) throws IOException {
        assertThat(run(
                        Cli.USAGE,
                        "workloads: [{kind: register}]\ncluster: {attach: 'kv.invalid:1', " + fields + "}\n"
                                + "faults: [{kind: command, inject: 'echo {container}', heal: echo}]",
                        "--dry-run"))
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"'{data}/db', VALID", ":memory:, INVALID"})
    @Tag("programs")
    void a_kill_hits_an_embedded_engine(String database, Verdict verdict) throws IOException {
        assumePython();
        run(verdict.exitCode(), """
                cluster: {embedded: true, adapter: "python3 'EXAMPLES/sqlite/adapter.py' %s FULL"}
                workloads: [{kind: register}]
                faults: [{kind: kill, at: 400ms, for: 100ms}]
                """.formatted(database));
    }

    @Test
    @Tag("programs")
    void an_embedded_engine_that_cannot_start_is_not_blamed_for_the_relay() throws IOException {
        // The relay is stopped, since it might otherwise end by itself before Minos looks for it.
        Files.writeString(directory.resolve("engine.sh"), """
                read -r init
                read -r relay < /proc/$$/task/$$/children
                kill -STOP $relay && echo 'cannot open the database' >&2
                exit 1
                """);

        String printed = run(255, """
                cluster: {embedded: true, adapter: sh engine.sh}
                workloads: [{kind: register}]
                """);

        assertThat(printed).contains("cannot open the database").doesNotContain("behind");
    }

    @ParameterizedTest
    @CsvSource({"sqlite, 1, 0", "patroni, 3, 3", "valkey-cluster, 6, 0"})
    void the_examples_have_their_nodes_and_backends(String name, int nodes, int backends) {
        Path file = EXAMPLES.resolve(name).resolve(name + ".yaml");

        assertThat(ScenarioFile.read(file).cluster().nodes()).isEqualTo(nodes);
        assertThat(ScenarioFile.programs(ConfiguredFile.parse(file.toString())).backends())
                .hasSize(backends);
    }
}
