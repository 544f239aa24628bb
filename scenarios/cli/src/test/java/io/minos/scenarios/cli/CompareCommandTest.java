package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunsInTurn;
import io.minos.scenarios.scenario.SeedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareCommandTest {
    private static final String BROKEN = """
            "checks": [{"check": "watch", "verdict": "invalid", "reason": "broken", "anomalyCount": 1, "anomalies": [{"kind": "twice", "summary": "an event came twice"}],
            "violations": [{"fingerprint": "watch/watch/twice", "count": 1, "smallest": 0}]}],
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    private void run(String name, int seed, String verdict, String checks) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve(name)).resolve("result.json"), """
                {"formatVersion": 1, "verdict": "%s", %s "run": {"scenario": "smoke\\u001b[2J\\nVALID", "target": "etcd", "seed": %d}, "availability": {}, "counts": {}}
                """.formatted(
                        verdict, checks, seed));
    }

    private int compare(String... arguments) {
        return Main.execute(
                Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray(String[]::new),
                new PrintWriter(out, true),
                new PrintWriter(err, true));
    }

    private String at(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void a_new_violation_is_exit_code_1_and_a_known_one_0() throws IOException {
        run("old/1", 1, "valid", "");
        run("new/1", 1, "invalid", BROKEN);

        assertThat(compare(at("old"), at("new"), "--out", at("out"))).isEqualTo(1);
        assertThat(out.toString())
                .contains("NEW       watch/twice in 0 of 1 run of A and 1 of 1 of B", "New violations: ");
        JsonNode written = new ObjectMapper()
                .readTree(directory.resolve("out/compare.json").toFile());
        assertThat(written.at("/violations/0/news").asText()).isEqualTo("new");
        assertThat(directory.resolve("out/compare.html"))
                .content()
                .contains("watch/watch/twice", "an event came twice");
        assertThat(compare(at("new"), at("new"))).isZero();
        assertThat(err.toString()).isEmpty();
    }

    private void runOf(String version, String sha256, int seed, int minute, boolean broken) throws IOException {
        Path run = Files.createDirectories(directory.resolve("campaign/runs/" + version + sha256 + seed));
        Files.writeString(run.resolve("result.json"), """
                {"formatVersion": 1, "verdict": "%s", %s "availability": {}, "counts": {}, "run": {"scenario": "smoke",
                 "target": "etcd", "targetVersion": "%s", "targetSha256": "%s", "seed": %d, "started": "2026-01-01T00:0%d:00Z"}}
                """.formatted(
                        broken ? "invalid" : "valid", broken ? BROKEN : "", version, sha256.repeat(64), seed, minute));
    }

    @Test
    void a_campaign_of_two_versions_is_compared_from_the_older_to_the_newer() throws IOException {
        runOf("3.5.10", "b", 1, 1, true);
        runOf("3.5.9", "a", 1, 2, false);

        assertThat(compare(at("campaign"))).isEqualTo(1);
        assertThat(out.toString()).startsWith("A is etcd 3.5.9@aaaaaaaaaaaa and B is etcd 3.5.10@bbbbbbbbbbbb;");
        assertThat(compare(at("campaign"), at("campaign"))).isEqualTo(1);
        assertThat(compare(at("campaign"), "--builds", "etcd 3.5.10,etcd 3.5.9"))
                .isZero();
    }

    @Test
    void of_two_builds_of_one_version_the_one_that_ran_first_is_the_old_one() throws IOException {
        runOf("3.6.0", "b", 1, 1, false);
        runOf("3.6.0", "a", 1, 2, true);

        assertThat(compare(at("campaign"))).isEqualTo(1);
    }

    @Test
    void one_directory_must_make_clear_which_two_builds_are_meant() throws IOException {
        runOf("3.5.9", "a", 1, 1, false);
        assertThat(compare(at("campaign"))).isEqualTo(Main.USAGE);
        runOf("3.6.0", "b", 1, 2, false);
        runOf("3.6.1", "c", 1, 3, true);

        assertThat(compare(at("campaign"))).isEqualTo(Main.USAGE);
        assertThat(compare(at("campaign"), "--builds", "etcd 3.5,etcd 3.6")).isEqualTo(Main.USAGE);
        assertThat(compare(at("campaign"), "--builds", "etcd 3.5,etcd 3.5.9")).isEqualTo(Main.USAGE);
        assertThat(err.toString())
                .containsSubsequence("name a second directory", "pick two with --builds", "fits several", "twice");
        assertThat(compare(at("campaign"), "--builds", "etcd 3.5,@cccccccc")).isEqualTo(1);
    }

    @Test
    void texts_from_files_stay_on_their_line_and_move_no_cursor() throws IOException {
        run("old/1", 1, "valid", "");
        run("new/2", 2, "valid", "");

        assertThat(compare(at("old"), at("new"))).isEqualTo(2);
        assertThat(out.toString())
                .contains("smoke␛[2J␊VALID seed 1 was not run on the other side")
                .doesNotContain("\u001b");
    }

    @Test
    void a_directory_without_runs_is_wrong_usage() throws IOException {
        run("old/1", 1, "valid", "");
        Files.createDirectories(directory.resolve("empty"));

        assertThat(compare(at("old"), at("empty"))).isEqualTo(Main.USAGE);
        assertThat(compare(at("old"), at("nowhere"))).isEqualTo(Main.USAGE);
        assertThat(compare(at("old"), at("old"), "--out", at("old"))).isEqualTo(Main.USAGE);
        assertThat(err.toString().lines()).hasSize(3).allMatch(line -> line.startsWith("minos: "));
    }

    @Test
    void both_targets_are_run_in_turn_with_the_same_seeds() {
        List<PlannedRun> runs = new RunsInTurn(
                        List.of("reference", "reference"), List.of("smoke"), SeedRange.parse("1..3"), null)
                .planned(CommandLineEnvironment.INSTANCE);

        assertThat(runs)
                .extracting(PlannedRun::name)
                .containsExactly("a/smoke-1", "b/smoke-1", "b/smoke-2", "a/smoke-2", "a/smoke-3", "b/smoke-3");
    }

    @Test
    void targets_that_cannot_be_run_are_wrong_usage() {
        assertThat(compare("--targets", "reference", "smoke")).isEqualTo(Main.USAGE);
        assertThat(compare("--targets", "reference,consul", "smoke")).isEqualTo(Main.USAGE);
        assertThat(compare("--targets", "reference,reference", "smok")).isEqualTo(Main.USAGE);
        assertThat(compare("smoke")).isEqualTo(Main.USAGE);
        assertThat(err.toString().lines()).hasSize(4).allMatch(line -> line.startsWith("minos: "));
    }
}
