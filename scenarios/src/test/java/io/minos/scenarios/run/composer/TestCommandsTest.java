package io.minos.scenarios.run.composer;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.checker.measure.service.ServiceSummary;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs shell scripts as test commands on the store of {@code examples/http-store}, which starts quickly. */
@Tag("programs")
class TestCommandsTest {
    private static final Path EXAMPLES =
            Path.of("..", "examples").toAbsolutePath().normalize();
    private static final String HOLDS = "assert always true fine k";

    private static final String ASKS = "python3 -c 'import http.client, os; c = http.client.HTTPConnection("
            + "os.environ[\"MINOS_ENDPOINTS\"]); c.request(\"GET\", \"/\"); c.getresponse()'";

    @TempDir
    Path directory;

    private String printed = "";

    @BeforeEach
    void requirePython() {
        NamespacePrivileges.missingTool("python3:python3").ifPresent(Assumptions::abort);
    }

    private Path script(String name, String body) throws IOException {
        Path file = Files.createDirectories(directory.resolve("test")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n. '" + EXAMPLES + "/test-commands/test/helper_etcd.sh'\n" + body + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String scenario(String workloads, String more) throws IOException {
        script("helper_node", "assert sometimes true \"${1##*/} starts\" k; exec python3 \"$@\"");
        return Files.writeString(
                        directory.resolve("scenario.yaml"),
                        """
                name: commands
                cluster:
                  nodes: 1
                  start: sh test/helper_node 'STORE/store.py' --name {name} --host {host} --port {port}
                    --peer-port {peer-port} --cluster {cluster} --data {data}
                  adapter: sh test/helper_node 'STORE/adapter.py' {host} {port}
                concurrency: 1
                duration: 1s
                """.replace("STORE", EXAMPLES + "/http-store") + "workloads: [" + workloads + "]\n" + more)
                .toString();
    }

    private int minos(String... arguments) {
        var text = new StringWriter();
        var out = new PrintWriter(text, true);
        int status = Cli.execute(arguments, out, out);
        printed = text.toString();
        return status;
    }

    private int run(String parameters, String more) throws IOException {
        return minos("run", scenario("{kind: test-commands" + parameters + "}", more), "--out", out().toString());
    }

    private Path out() {
        return directory.resolve("run");
    }

    @Test
    void the_commands_run_in_order_under_a_fault_and_minos_writes_nothing_meanwhile() throws IOException {
        script("first_a", "echo \"$URL $MINOS_ENDPOINTS\"; touch prepared");
        script(
                "singleton_driver_a",
                "until grep -q fault-healed ../../history.jsonl; do sleep 0.1; done\n" + "until " + ASKS
                        + "; do sleep 0.1; done");
        script("eventually_a", "sleep 1; test -e prepared");
        script("finally_a", HOLDS);

        assertThat(run(
                        ", environment: {URL: 'http://{host}:{port}/$(x)'}",
                        "faults: [{kind: kill, target: n1, at: 300ms, for: 200ms}]"))
                .as(printed)
                .isZero();

        History history = HistoryReader.read(out().resolve("history.jsonl"));
        assertThat(history.operations())
                .filteredOn(operation -> !operation.action().readOnly())
                .map(Operation::f)
                .containsSequence(
                        "test-commands:first_a",
                        "test-commands:singleton_driver_a",
                        "test-commands:eventually_a",
                        "test-commands:finally_a",
                        "write");
        assertThat(out().resolve("test-commands/0001-first_a.log"))
                .content()
                .matches("http://([\\d.]+:\\d+)/\\$\\(x\\) \\1\n");
        assertThat(out().resolve("report.html")).content().contains("store.py starts", "adapter.py starts");
        assertThat(out().resolve("test-commands/work")).doesNotExist();
        assertThat(ServiceSummary.of(history).availability().windows()).isEmpty();
        Path policy = Files.writeString(directory.resolve("policy.yaml"), "limits: {withoutSuccess: 5s}");
        assertThat(minos("gate", policy.toString(), out().toString(), "--out", directory + "/gate"))
                .isEqualTo(2);
        assertThat(printed).contains("No counted run measured the");
    }

    @Test
    void a_driver_that_never_reaches_the_store_is_no_evidence_although_other_commands_do() throws IOException {
        script("first_a", ASKS);
        script(
                "singleton_driver_a",
                HOLDS + "; assert sometimes true succeeds k\n" + "until test -e asked; do sleep 0.1; done");
        script("anytime_a", ASKS + " && touch asked");
        script("finally_a", ASKS);

        assertThat(run("", "")).as(printed).isEqualTo(2);
        assertThat(printed).contains("no driver got a response from the store");
    }

    @Test
    void a_failed_assertion_and_a_failed_command_are_invalid_beside_another_workload() throws IOException {
        script("parallel_driver_a", "assert always false '<b>is kept' k7");
        script("finally_a", "echo 'error: lost'; exit 3");

        assertThat(run(", nonzeroExit: invalid}, {kind: register", ""))
                .as(printed)
                .isEqualTo(1);
        assertThat(minos("recheck", out().toString())).isEqualTo(1);

        assertThat(printed).contains("\"<b>is kept\" failed at parallel_driver_a", "k7", "status 3: error: lost");
        assertThat(out().resolve("report.html")).content().contains("k7").doesNotContain("<b>is kept");
    }

    @Test
    void a_command_that_hangs_is_killed_and_no_finally_command_follows() throws IOException {
        script("singleton_driver_a", "assert sometimes false answered k; sleep 600");
        script("finally_a", "assert always false incomplete k");

        assertThat(run(", timeout: 300ms", "")).as(printed).isEqualTo(2);
        assertThat(printed).contains("killed after 300ms", "finally_a did not run", "no command met an assertion");
    }

    @Test
    void a_first_command_that_fails_is_unknown_even_if_exits_are_allowed() throws IOException {
        script("first_a", HOLDS + "; exit 1");
        script("parallel_driver_a", "assert always false unprepared k");

        assertThat(run(", nonzeroExit: allow", "")).as(printed).isEqualTo(2);
        assertThat(printed).contains("first_a exited with status 1", "no driver ran");
    }

    @Test
    void a_hunt_draws_the_commands_as_they_are_written_and_without_other_writers() {
        Scenario example = ScenarioFile.read(EXAMPLES.resolve("test-commands/test-commands.yaml"));
        var draw = ScenarioDraw.of(example, List.of(3), List.of());

        for (long seed = 1; seed <= 32; seed++) {
            Scenario drawn =
                    ScenarioFile.parse("elsewhere.yaml", draw.draw(seed).text());
            assertThat(drawn.workloads()).isEqualTo(example.workloads());
            assertThat(drawn.faultKinds()).doesNotContain(FaultKind.DISK_FULL, FaultKind.WIPE, FaultKind.COMPACT);
            assertThat(draw.draw(seed).text()).doesNotContain("during: compaction", "await: compacting");
            assertThat(drawn.cluster().connections().tls()).isFalse();
        }
    }

    @Test
    void what_cannot_run_is_refused_before_a_node_starts() throws IOException {
        assertRefused(", directory: absent", "there is no readable directory");
        assertRefused("", "needs a command whose name begins with parallel_driver_");
        Path driver = script("serial_driver_a", HOLDS);
        assertRefused(", environment: {A: '{endpoint}'}", "environment.A cannot have {endpoint}");
        assertRefused(", environment: {'A=': b}", "environment cannot have \"A=\"");
        assertRefused(", nonzeroExit: never", "must be unknown, invalid or allow");
        Files.setPosixFilePermissions(driver, PosixFilePermissions.fromString("rw-------"));
        assertRefused("", "serial_driver_a is not executable");
        script("finaly_a", HOLDS);
        assertRefused("", "finaly_a is executable, so its name must begin with");
    }

    private void assertRefused(String parameters, String reason) throws IOException {
        assertThat(run(parameters, "")).isEqualTo(Cli.USAGE);
        assertThat(printed).hasLineCount(1).contains(reason);
    }
}
