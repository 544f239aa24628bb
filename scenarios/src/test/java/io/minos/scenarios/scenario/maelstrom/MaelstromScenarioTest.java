package io.minos.scenarios.scenario.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The counter of {@code examples/maelstrom}, named in a scenario file. */
@Timeout(180)
@Tag("programs")
class MaelstromScenarioTest {
    private static final Path COUNTER = Manual.ROOT.resolve("examples/maelstrom/counter.py");
    /** Triggered by operations, so that an overloaded machine has acknowledged adds before the kill too. */
    private static final String KILL = "{kind: kill, target: all, afterOperations: 16, for: 100ms}";

    private final StringWriter out = new StringWriter();

    @TempDir
    Path directory;

    private int minos(Object... words) {
        String[] arguments = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            arguments[i] = words[i].toString();
        }
        return Cli.execute(arguments, new PrintWriter(out), new PrintWriter(out));
    }

    private Path file(String fields, String rest) throws IOException {
        return Files.writeString(
                directory.resolve("counter.yaml"),
                "name: counter\ncluster:\n  nodes: 2\n  maelstrom: {" + fields + "}\n" + rest + "\n");
    }

    private Path counter(String option, String faults) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no python3");
        return file(
                "command: \"/usr/bin/python3 '" + COUNTER + "' " + option + "\", workload: g-counter, recovery: 2s",
                "duration: 2s\nrate: 200\ntimeout: 5s\nfaults: [" + faults + "]");
    }

    @Test
    void a_program_that_saves_its_state_is_valid_under_kills_and_pauses_in_a_campaign() throws IOException {
        counter("", KILL + ", {kind: pause, target: random, at: 1s, for: 100ms}");
        Path suite = Files.writeString(directory.resolve("suite.yaml"), "scenarios: [counter.yaml]\nseeds: 7\n");

        assertThat(minos("campaign", suite, "--out", directory.resolve("all")))
                .as(out.toString())
                .isZero();

        Path run = directory.resolve("all/runs/1-counter-maelstrom-7");
        assertThat(JudgementFile.read(run.resolve("result.json")).faults())
                .allMatch(Judgement.FaultRecord::effective)
                .extracting(Judgement.FaultRecord::kind)
                .containsExactlyInAnyOrder("kill", "pause");
        assertThat(run.resolve("nodes/n1.data")).doesNotExist();
        assertThat(minos("recheck", run)).isZero();
        Path policy = directory.resolve("policy.yaml");
        assertThat(minos("gate", "--init", directory.resolve("all"), "--out", policy))
                .as(out.toString())
                .isZero();
        assertThat(minos("gate", policy, directory.resolve("all"), "--candidate", suite))
                .as(out.toString())
                .isZero();
    }

    @Test
    void a_program_that_forgets_its_state_in_a_kill_is_invalid() throws IOException {
        Path baseline =
                Files.writeString(directory.resolve("baseline.yaml"), "accepted: [{finding: fixed-bug, reason: old}]");

        assertThat(minos(
                        "run", counter("--in-memory", KILL), "--baseline", baseline, "--out", directory.resolve("run")))
                .as(out.toString())
                .isOne();

        assertThat(out.toString())
                .containsPattern("where (the sum of all additions is|what was added makes) ")
                .contains(" new, 0 known");
        assertThat(directory.resolve("run/summary.md")).content().contains("did not occur: fixed-bug");
    }

    @ParameterizedTest
    @CsvSource({"--hosts, namespaces", "--classpath, .", "--user, root"})
    void an_option_that_a_program_cannot_take_is_refused_and_not_dropped(String option, String value) {
        assertThat(minos(
                        "run",
                        "echo",
                        "--target",
                        "maelstrom:/bin/false",
                        option,
                        value,
                        "--out",
                        directory.resolve("run").toString()))
                .isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains("and not " + option);
    }

    @Test
    void a_built_in_scenario_runs_the_programs_workload_and_says_so() throws IOException {
        Path file = file("command: node, workload: lin-kv", "");

        assertThat(minos("run", "kills", "pauses", "--target", "maelstrom:" + file, "--dry-run"))
                .isZero();

        assertThat(out.toString()).contains("(Maelstrom's lin-kv runs instead)", "kill of all", "pause of random");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "command: a, workload: brodcast||cluster.maelstrom.workload cannot be \"brodcast\"",
                "workload: echo||cluster.maelstrom.command is missing",
                "command: a, workload: echo, topology: line||topology does not apply to the workload echo",
                "command: a, workload: echo, availability: 90||availability must be a fraction",
                "command: a, workload: echo, loss: 2||loss must be 0 to 1",
                "command: a, workload: echo|limits: {withoutSuccess: 1s}|remove checks, limits and promises",
                "command: a, workload: echo|faults: [{kind: power-cut, at: 1s}]|none of its faults can be injected: power-cut",
                "command: a, workload: echo|faults: [{kind: kill, when: {leaderElected: 1s}}]|give the fault a time",
            })
    void a_mistake_is_refused_in_one_line_before_anything_starts(String fields, String rest, String message)
            throws IOException {
        Path file = file(fields, rest == null ? "" : rest);

        assertThat(minos("run", file, "--out", directory.resolve("run"))).isEqualTo(Cli.USAGE);

        assertThat(out.toString().strip()).contains(message).hasLineCount(1);
        assertThat(directory.resolve("run")).doesNotExist();
    }
}
