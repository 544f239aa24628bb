package io.minos.scenarios.run.segment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SavedText;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.os.FileTrees;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One long run on etcd, and what becomes of its directory afterwards. */
@Timeout(200)
@Tag("programs")
class LongRunTest {
    @TempDir
    Path directory;

    private String printed = "";

    private int minos(Object... words) {
        var out = new StringWriter();
        int code = Cli.execute(
                Arrays.stream(words).map(String::valueOf).toArray(String[]::new),
                new PrintWriter(out),
                new PrintWriter(out));
        printed = out.toString();
        return code;
    }

    @Test
    void segments_share_a_cluster_and_one_wrong_response_changes_the_verdict() throws Exception {
        StoreRuns.assumeInstalled("etcd");
        Path run = directory.resolve("run");
        Path scenario = Files.writeString(directory.resolve("long.yaml"), """
                name: long
                cluster: {target: etcd, nodes: 1}
                workloads: [{kind: register}, {kind: set}, {kind: watch, restartEvery: 300ms}]
                compactEvery: 0s
                duration: 3s
                """);

        assertThat(minos("run", scenario, "--segment", "1s", "--seed", 1, "--out", run))
                .as(() -> printed)
                .isZero();
        assertThat(printed).contains("segment 2 of 3 is VALID (VALID so far)", "2 keys of earlier segments");
        assertThat(Files.readAllLines(run.resolve("nodes/n1.log")))
                .filteredOn(line -> line.contains("became leader"))
                .hasSize(1);
        assertThat(RecordedRuns.in(List.of(directory)).runs()).hasSize(1);
        assertThat(new ObjectMapper()
                        .readTree(run.resolve("segments.json").toFile())
                        .at("/2/nodes/n1/memoryBytes")
                        .asLong())
                .isPositive();
        assertThat(minos("shrink", run)).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("one INVALID segment");

        assertThat(RecordedRuns.in(List.of(run.resolve("segments"))).runs())
                .as("segments without their run")
                .isEmpty();
        assertThat(run.resolve(".reserve")).doesNotExist();

        Path packed = run.resolve("segments/0002/history.jsonl.gz");
        try (InputStream history = SavedText.open(packed)) {
            Files.writeString(
                    packed,
                    new String(history.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceFirst(
                                    "(\"f\":\"read\",\"value\":\\{\"key\":\"r/[^\\n]*\"value\":\")v",
                                    "$1never-written-"));
        }
        assertThat(minos("recheck", packed.getParent())).as(() -> printed).isOne();
        assertThat(RecordedRuns.in(List.of(run)).runs())
                .map(found -> found.judgement().verdict())
                .containsExactly(Verdict.VALID, Verdict.INVALID);

        // As a crash of Minos leaves the last segment, with a panic that only the whole log has.
        FileTrees.delete(run.resolve("segments/0003/nodes"));
        Files.delete(run.resolve("segments/0003/result.json"));
        Files.writeString(run.resolve("nodes/n1.log"), "panic: at the very end\n", StandardOpenOption.APPEND);
        Path baseline = Files.writeString(
                run.resolveSibling("baseline.yaml"), "accepted: [{finding: 'crash: at the very end', reason: ours}]");
        assertThat(minos("recheck", run, "--baseline", baseline))
                .as(() -> printed)
                .isOne();
        assertThat(run.resolve("report.html")).content().contains("Known: crash: at the very end");
        assertThat(printed).containsPattern("INVALID +node-logs +In segment 3: .*at the very end");
        assertThat(run.resolve("report.html")).content().contains("segments/0002/report.html");
        assertThat(run.resolve("segments/0002/report.html")).content().contains("never-written-");

        // A directory in the place of a temporary file stands for a full disk.
        Path obstacle = Files.createDirectories(run.resolve(".result.json.new/full"));
        assertThat(minos("recheck", run)).as(() -> printed).isOne();
        assertThat(printed).contains("could not be written");
        FileTrees.delete(obstacle.getParent());

        Files.write(packed, Files.readAllLines(packed).subList(0, 5));
        assertThat(minos("recheck", run)).as(() -> printed).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("segments/0002", "has lost its end", "are unchanged");

        FileTrees.delete(run.resolve("segments/0002"));
        FileTrees.delete(run.resolve("segments/0003"));
        assertThat(minos("recheck", run)).as(() -> printed).isEqualTo(Cli.USAGE);
        assertThat(printed).contains("segments/0002", "are unchanged");
        assertThat(RecordedRuns.in(List.of(run)).runs())
                .map(found -> found.judgement().verdict())
                .containsExactly(Verdict.INVALID);
    }

    @Test
    void fail_fast_ends_the_next_segment_when_a_violation_shows_only_after_a_load() throws Exception {
        StoreRuns.assumeInstalled("etcd");
        Path run = directory.resolve("run");
        Path scenario = Files.writeString(directory.resolve("panic.yaml"), """
                name: panic
                cluster: {target: etcd, nodes: 1}
                workloads: [{kind: register}]
                rate: 50
                duration: 24s
                faults:
                  - {kind: command, target: n1, at: 1s, for: 100ms, inject: "echo 'panic: planted' >> '%s'", heal: "true"}
                """.formatted(run.resolve("nodes/n1.log")));

        assertThat(minos("run", scenario, "--segment", "8s", "--fail-fast", "--seed", 1, "--out", run))
                .as(() -> printed)
                .isOne();

        assertThat(printed).contains("--fail-fast ended the run");
        assertThat(HistoryReader.read(Reports.history(run.resolve("segments/0002")))
                        .notes(F.PHASE))
                .filteredOn(phase -> phase.value().path("name").asText().equals("heal"))
                .singleElement()
                .satisfies(heal -> assertThat(heal.timeNanos()).isLessThan(8_000_000_000L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default --time-limit 8h                   | one of 1440 segments
            default --time-limit 8h --workload auth   | checked as one history
            storm --time-limit 8h                     | one of 96 segments
            storm --time-limit 1m --segment 25s       | one of 3 segments
            storm --time-limit 1h                     | 3600s  the load ends
            storm --time-limit 8h --segment none      | 28800s  the load ends
            auth --segment 5s                         | --segment does not apply to this run: the users
            storm --time-limit 8h --segment 1s        | more than 9999 segments
            storm --segment soon                      | "soon" is not a duration
            """)
    void a_run_has_segments_if_it_is_long_or_asks_for_them_and_can(String words, String says) {
        minos((Object[]) ("run --dry-run " + words).split(" +"));

        assertThat(printed).contains(says);
    }
}
