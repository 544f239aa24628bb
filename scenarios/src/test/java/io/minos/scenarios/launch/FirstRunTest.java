package io.minos.scenarios.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.HistoryReader;
import io.minos.nemesis.canary.Canary;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.section.StorePace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A short first run of a small store, whose start script may do one more thing. */
@Timeout(120)
@Tag("programs")
class FirstRunTest {
    private static final Path EXAMPLE =
            Path.of("..", "examples", "mistakes").toAbsolutePath().normalize();

    @Test
    void measurements_are_read_back_unless_no_run_can_have_made_them(@TempDir Path directory) throws IOException {
        var measured = new FirstRun.Result(new StorePace(400, 300, 50, 20), "");
        measured.write(directory);
        assertThat(FirstRun.read(directory)).contains(measured);

        new FirstRun.Result(new StorePace(400, -1, 50, 20), "").write(directory);
        assertThat(FirstRun.read(directory)).isEmpty();
    }

    /** The start script puts a directory where the hunt writes its measurements, and the adapter loses every write. */
    @Test
    void a_violation_counts_although_the_measurements_cannot_be_written(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("start.sh"),
                "mkdir -p hunt/" + FirstRun.FILE + "/obstacle\nexec python3 '" + EXAMPLE
                        + "/store.py' \"$@\" atomic-write true\n");
        Files.writeString(
                directory.resolve("adapter.py"),
                Files.readString(EXAMPLE.resolve("adapter.py"))
                        .replace(
                                "request[\"type\"] != \"init\"",
                                "request[\"type\"] != \"init\" and not"
                                        + " (request[\"type\"] == \"write\" and request[\"key\"].startswith(\"r/\"))"));
        Path file = Files.writeString(directory.resolve("store.yaml"), """
                name: forgetful
                cluster: {nodes: 1, start: "sh start.sh {host} {port} {data}", adapter: "python3 adapter.py {host} {port}"}
                workloads: [{kind: register}]
                """);
        var out = new StringWriter();

        int code = Cli.execute(
                new String[] {
                    "hunt",
                    file.toString(),
                    "--fail-fast",
                    "--shrink",
                    "0s",
                    "--out",
                    directory.resolve("hunt").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(code).as(out.toString()).isEqualTo(1);
        assertThat(out.toString()).contains(FirstRun.FILE, "seed 0  INVALID");
    }

    /** Its nodes have fixed ports, to which the adapters connect from outside. */
    @Test
    void a_store_in_namespaces_may_share_the_machine(@TempDir Path directory) throws IOException {
        StoreRuns.assumeNamespaces();
        measure(", hosts: namespaces", "", "^$", directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            python3 -c "import socket, time; s = socket.socket(socket.AF_UNIX); s.bind(''); time.sleep(60)" & | ^$
            echo $$ > node.pid                                                                       | .* writes .*/node.pid
            python3 -c "import socket, time; s = socket.create_server(('127.0.0.1', 0)); time.sleep(60)" & | .* listens on 127.*
            """)
    void a_store_is_measured_and_may_share_the_machine_only_if_it_keeps_to_its_ports_and_files(
            String further, String objection, @TempDir Path directory) throws IOException {
        measure("", further, objection, directory);
    }

    private static void measure(String hosts, String further, String objection, Path directory) throws IOException {
        Canary.RECORDER
                .failure()
                .filter(Canary.Failure::remediable)
                .ifPresent(lack -> Assumptions.abort("recording " + lack.reason()));
        Files.writeString(
                directory.resolve("start.sh"),
                further + "\nexec python3 '" + EXAMPLE + "/store.py' \"$@\" atomic-write true\n");
        Path file = Files.writeString(directory.resolve("store.yaml"), """
                name: small
                cluster: {nodes: 1, start: "sh start.sh {host} {port} {data}", adapter: "python3 '%s/adapter.py' {host} {port}"%s}
                workloads: [{kind: register}]
                concurrency: 2
                duration: 1s
                faults: [{kind: kill, at: 600ms, for: 10ms}]
                """.formatted(EXAMPLE, hosts));
        Path run = directory.resolve("run");

        try (var footprint = new ClusterFootprint(run)) {
            IoPointLearning.perform(
                    CommandLineEnvironment.INSTANCE,
                    Catalogue.find(file.toString(), RunOptions.NONE),
                    run,
                    Optional.of(footprint));

            assertThat(footprint.objection().orElse("")).matches(objection);
        }
        StorePace pace = PaceMeasurement.of(HistoryReader.read(Reports.history(run)), 2);
        assertThat(List.of(pace.throughput(), pace.restartMillis())).allMatch(figure -> figure > 0);
        assertThat(pace.electionMillis()).isZero();
    }
}
