package io.minos.reports.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedRunsTest {
    @TempDir
    private Path directory;

    @Test
    void runs_are_found_at_any_place_below_and_counted_once() throws IOException {
        run("a/first", "2026-12-01T00:00:00.1Z");
        run("b/c/second", "2026-12-01T00:00:00.2Z");
        run("copy/of/first", "2026-12-01T00:00:00.1Z");

        RecordedRuns runs = RecordedRuns.in(List.of(directory, directory.resolve("a/first")));

        assertThat(runs.runs())
                .extracting(RecordedRun::directory)
                .containsExactly(directory.resolve("a/first"), directory.resolve("b/c/second"));
        assertThat(runs.copies()).isEqualTo(2);
        assertThat(runs.unusable()).isEmpty();
        assertThat(runs.runs().get(0)).satisfies(run -> assertThat(run.store()).isEqualTo("etcd 3.5.36"));
    }

    @Test
    void a_run_without_a_readable_judgement_is_named() throws IOException {
        run("whole", "2026-12-01T00:00:00Z");
        Files.writeString(
                Files.createDirectories(directory.resolve("broken-off")).resolve("history.jsonl"), "");
        Files.writeString(
                Files.createDirectories(directory.resolve("half")).resolve("result.json"),
                "{\"formatVersion\" : 1, \"verd");
        Files.writeString(
                Files.createDirectories(directory.resolve("newer")).resolve("result.json"), "{\"formatVersion\" : 99}");

        Files.writeString(
                Files.createDirectories(directory.resolve("without-verdict")).resolve("result.json"),
                "{\"formatVersion\" : 1}");

        RecordedRuns runs = RecordedRuns.in(List.of(directory));

        assertThat(runs.runs()).hasSize(1);
        assertThat(runs.unusable())
                .extracting(each -> each.directory().getFileName().toString())
                .containsExactly("broken-off", "half", "newer", "without-verdict");
        assertThat(runs.unusable())
                .extracting(RecordedRuns.Unusable::why)
                .satisfiesExactly(
                        why -> assertThat(why).contains("was not checked"),
                        why -> assertThat(why).contains("is not a result file"),
                        why -> assertThat(why).contains("result format 99"),
                        why -> assertThat(why).contains("lacks a verdict"));
    }

    @Test
    void a_directory_without_any_run_is_a_mistake() {
        assertThatThrownBy(() -> RecordedRuns.in(List.of(directory)))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageStartingWith("There is no run in " + directory);
        assertThatThrownBy(() -> RecordedRuns.in(List.of(directory.resolve("none"))))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("there is no such file");
    }

    private void run(String name, String started) throws IOException {
        var facts = Map.<String, Object>of(
                "scenario", "smoke", "target", "etcd", "targetVersion", "3.5.36", "seed", 7, "started", started);
        var judgement = new Judgement(
                Judgement.FORMAT_VERSION,
                Verdict.VALID,
                "all held",
                facts,
                List.of(),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()));
        JudgementFile.write(
                judgement, Files.createDirectories(directory.resolve(name)).resolve("result.json"));
    }
}
