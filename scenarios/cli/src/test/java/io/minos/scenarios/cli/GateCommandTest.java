package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.os.PrunedHistory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GateCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @BeforeEach
    void runs() throws IOException {
        run("new/good", Verdict.VALID);
        run("new/open", Verdict.UNKNOWN);
        run("bad", Verdict.INVALID);
        Files.createDirectories(directory.resolve("empty"));
    }

    private void run(String name, Verdict verdict) throws IOException {
        var check = new CheckResult("watch", "In order.", verdict, "a reason", List.of(), 0, Map.of(), 1);
        Map<String, Object> facts = Map.of(
                "scenario",
                "smoke",
                "target",
                "etcd",
                "targetSha256",
                GateFixture.BUILD,
                "targetSettings",
                Map.of("values", Map.of()),
                "targetBuild",
                GateFixture.record(GateFixture.write(directory.resolve("bin/etcd"), "")));
        var judgement = new Judgement(
                Judgement.FORMAT_VERSION,
                verdict,
                "a reason",
                facts,
                List.of(check),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()));
        JudgementFile.write(
                judgement, Files.createDirectories(directory.resolve(name)).resolve("result.json"));
        PrunedHistory.mark(directory.resolve(name));
    }

    private int gate(String policy, String... runs) throws IOException {
        Path file = Files.writeString(directory.resolve("policy.yaml"), policy);
        String[] words = new String[runs.length + 2];
        words[0] = "gate";
        words[1] = file.toString();
        for (int i = 0; i < runs.length; i++) {
            words[i + 2] = runs[i].startsWith("-")
                    ? runs[i]
                    : directory.resolve(runs[i]).toString();
        }
        return Main.execute(words, new PrintWriter(out), new PrintWriter(err));
    }

    @Test
    void the_exit_code_is_the_decision() throws IOException {
        assertThat(gate("scenarios: [smoke]", "new/good")).isZero();
        assertThat(gate("unknown: 1", "new", "bad")).isEqualTo(1);
        assertThat(gate("{}", "new")).isEqualTo(2);
        assertThat(gate("unknown: 1", "empty")).isEqualTo(2);
        assertThat(out.toString()).contains("SHIP: ", "DO NOT SHIP: ", "NOT ENOUGH EVIDENCE: ");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void a_run_that_cannot_be_read_is_named() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("new/torn")).resolve("result.json"),
                "{\"formatVersion\": 1, \"verd");

        assertThat(gate("unknown: 1", "new")).isEqualTo(2);
        assertThat(out.toString())
                .contains(
                        "2 runs gave no verdict or cannot be read; the policy allows 1. Runs: ",
                        "new/open (watch: a reason)",
                        "new/torn (");
    }

    @Test
    void the_reports_go_where_they_are_wanted_in_place_of_older_ones() throws IOException {
        assertThat(gate("{}", "new", "--out=" + directory.resolve("out"))).isEqualTo(2);
        assertThat(gate("faults: 0", "new/good", "--out=" + directory.resolve("out")))
                .isZero();
        assertThat(directory.resolve("out").toFile().list())
                .containsExactlyInAnyOrder(
                        "gate.html", "gate.md", "gate.json", "gate.sarif", "junit.xml", "summary.md", ".minos-files");
        assertThat(directory.resolve("out/gate.md")).content().contains("SHIP").doesNotContain("NOT ENOUGH");
    }

    @Test
    void a_users_files_stay_through_a_decision_and_through_a_mistake() throws IOException {
        Path out = Files.createDirectory(directory.resolve("out"));
        Path own = Files.writeString(out.resolve("junit.xml"), "mine");

        assertThat(gate("faults: 0", "new/good", "--out=" + out)).isZero();
        assertThat(gate("faults: 0", "mistyped", "--out=" + out)).isEqualTo(Main.USAGE);
        assertThat(out.toFile().list()).containsExactly("junit.xml");
        assertThat(own).hasContent("mine");

        Files.writeString(out.resolve("gate.json"), "mine too");
        assertThat(gate("faults: 0", "new/good", "--out=" + out)).isEqualTo(Main.USAGE);
        assertThat(out.resolve("gate.json")).hasContent("mine too");
    }

    @Test
    void runs_meet_the_policy_that_is_written_from_them() throws IOException {
        Path policy = directory.resolve("drafted.yaml");
        String[] init = {"gate", "--init", directory.resolve("new/good").toString(), "--out", policy.toString()};

        assertThat(Main.execute(init, new PrintWriter(out), new PrintWriter(err)))
                .isZero();
        assertThat(gate(Files.readString(policy), "new/good")).isZero();
        assertThat(gate(Files.readString(policy), "empty")).isEqualTo(2);
        assertThat(Main.execute(init, new PrintWriter(out), new PrintWriter(err)))
                .isEqualTo(Main.USAGE);
        assertThat(err.toString()).contains("drafted.yaml exists already");
    }

    @Test
    void a_mistake_is_one_line() throws IOException {
        assertThat(gate("scenarioz: [smoke]", "new")).isEqualTo(Main.USAGE);
        assertThat(gate("{}", "missing")).isEqualTo(Main.USAGE);
        assertThat(gate("performance: {baseline: '" + directory.resolve("new/good") + "', p50: 1%}", "new"))
                .isEqualTo(Main.USAGE);
        assertThat(err.toString().lines())
                .hasSize(3)
                .satisfiesExactly(
                        policy -> assertThat(policy).contains("policy.yaml line 1, column 1: scenarioz"),
                        missing -> assertThat(missing).contains("there is no directory "),
                        baseline -> assertThat(baseline).contains("would count for the new release"));
    }
}
