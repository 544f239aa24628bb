package io.minos.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs and hunts that a Java program starts. */
@Timeout(120)
class JavaProgramTest {
    @TempDir
    Path directory;

    @TempDir
    Path elsewhere;

    @Test
    @Tag("long")
    void a_run_leaves_the_directory_and_the_output_of_the_command_line() throws Exception {
        var printed = new StringWriter();

        Judgement judgement = ScenarioRun.of("smoke")
                .nodes(1)
                .workloads("register")
                .timeLimit(Duration.ofSeconds(2))
                .seed(7)
                .printingTo(new PrintWriter(printed))
                .run(directory);

        assertThat(judgement.verdict()).as("%s", printed).isEqualTo(Verdict.VALID);
        assertThat(judgement.run().get("command"))
                .asString()
                .endsWith("minos run smoke --nodes 1 --time-limit 2s --workload register --seed 7");
        assertThat(printed.toString()).startsWith("seed 7, scenario smoke, 1 reference node,");
        assertThat(directory.toFile().list()).contains("history.jsonl", "report.html", "scenario.yaml");
        assertTheGateReadsItsOwnDraft();
    }

    /** A draft names every check that the run had, so the reader of policies must know them all. */
    private void assertTheGateReadsItsOwnDraft() {
        var printed = new StringWriter();
        var to = new PrintWriter(printed);
        String policy = elsewhere.resolve("policy.yaml").toString();

        Cli.execute(new String[] {"gate", "--init", directory.toString(), "--out", policy}, to, to);
        Cli.execute(new String[] {"gate", policy, directory.toString(), "--out", elsewhere + "/gate"}, to, to);

        assertThat(Path.of(policy)).content().contains("certificate");
        assertThat(printed.toString())
                .doesNotContain("cannot be")
                .contains("certificate: It was tested in 1 run")
                .containsOnlyOnce("MISSING")
                .contains("weakened-scenario");
    }

    @Test
    void a_refusal_names_the_parameter_and_starts_nothing() {
        Path out = directory.resolve("out");

        assertThatThrownBy(() -> ScenarioRun.of("smoke").target("redsi").run(out))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("target cannot be \"redsi\"");
        assertThatThrownBy(() -> ScenarioRun.of("smoke").workloads("nothing").run(out))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("workloads");
        assertThatThrownBy(() -> BugHunt.ofTarget("reference").runs(0).run(out))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("runs must be from 1");
        assertThat(out).doesNotExist();
    }

    @Test
    void an_existing_cluster_is_refused_since_nobody_can_confirm_its_faults() throws IOException {
        try (var member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = Files.writeString(directory.resolve("attached.yaml"), """
                    name: attached
                    cluster: {attach: ["http://127.0.0.1:%d"]}
                    workloads: [{kind: register}]
                    """.formatted(member.getLocalPort()));

            assertThatThrownBy(() -> ScenarioRun.of(file.toString()).run(directory.resolve("out")))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessage("only 'minos run' tests an existing cluster");
        }
    }
}
