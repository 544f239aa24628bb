package io.minos.reports.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.serve.shelf.Contents;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.ManyRuns;
import io.minos.reports.serve.shelf.NoRun;
import io.minos.reports.serve.shelf.Progress;
import io.minos.reports.serve.shelf.Shelf;
import io.minos.reports.serve.shelf.UnderWay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShelfTest {
    @TempDir
    private Path temporary;

    private SomeRuns runs;
    private Instant now = Instant.now();

    @BeforeEach
    void root() throws IOException {
        runs = new SomeRuns(Files.createDirectories(temporary.resolve("runs")).toRealPath());
    }

    private Shelf shelf() {
        InstantSource clock = () -> now;
        return new Shelf(runs.root(), clock);
    }

    @Test
    void every_directory_is_a_run_or_named_with_the_reason_why_not() throws IOException {
        runs.judged("nightly/runs/smoke-1", "smoke", 1);
        runs.judged("smoke-2", "smoke", 2);
        runs.file("nightly/campaign.json", "{}");
        runs.file("half/result.json", "{\"formatVersion\" : 1, \"verd");
        runs.file("newer/result.json", "{\"formatVersion\" : 99}");
        runs.file("no-history/history.jsonl", "what is this?\n");
        runs.file("never-began/minos.log", "");
        runs.file("strange/deep/notes.txt", "");
        Path broken = runs.file("broken-off/history.jsonl", SomeRuns.BEGIN);
        Files.setLastModifiedTime(broken, FileTime.from(now.minus(Duration.ofHours(1))));
        Files.createDirectories(temporary.resolve("elsewhere"));
        Files.createSymbolicLink(runs.root().resolve("away"), temporary.resolve("elsewhere"));
        Files.createSymbolicLink(runs.root().resolve("latest"), runs.root().resolve("smoke-2"));

        Contents contents = shelf().contents();

        assertThat(contents.runs()).extracting(JudgedRun::path).containsExactly("smoke-2", "nightly/runs/smoke-1");
        assertThat(contents.reports()).extracting(ManyRuns::page).containsExactly("nightly/summary.md");
        Map<String, String> why = contents.others().stream().collect(Collectors.toMap(NoRun::path, NoRun::why));
        assertThat(why).hasSize(7);
        assertThat(why.get("half")).contains("is not a result file");
        assertThat(why.get("newer")).contains("result format 99");
        assertThat(why.get("no-history")).contains("cannot be read beyond");
        assertThat(why.get("never-began")).contains("ended before it did");
        assertThat(why.get("strange")).isEqualTo("There is no run in it.");
        assertThat(why.get("broken-off")).contains("./minos recheck");
        assertThat(why.get("away")).contains("leads out of the directory");
    }

    @Test
    void a_hunt_is_listed_by_its_page_and_its_findings_are_no_missing_runs() throws IOException {
        runs.file("hunt/findings/gap/issue.md", "");
        runs.file("hunt/hunt.html", "");
        runs.file("hunt/hunt.json", "{\"exitCode\": 1, \"sentence\": \"One finding.\"}");

        Contents contents = shelf().contents();

        assertThat(contents.reports())
                .containsExactly(new ManyRuns("hunt/hunt.html", Optional.of(Verdict.INVALID), "One finding."));
        assertThat(contents.others()).isEmpty();
    }

    @Test
    void a_run_under_way_is_followed_to_its_judgement() throws IOException {
        Path history = runs.file(
                "live/history.jsonl",
                SomeRuns.BEGIN + "{\"index\":5,\"time\":3000000000,\"process\":\"0\",\"type\":\"inv");
        Shelf shelf = shelf();

        Progress first = progress(shelf);
        Files.writeString(
                history,
                "oke\",\"f\":\"read\",\"value\":{\"key\":\"x\"}}\n{\"index\":6,\"time\":3100000000,\"process\":\"0\",\"type\":\"fail\",\"f\":\"read\",\"error\":\"refused\"}\n"
                        + "{\"index\":7,\"time\":3200000000,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"fault-healed\",\"value\":{\"id\":\"f1\",\"evidence\":[],\"effective\":true}}\n",
                StandardOpenOption.APPEND);
        Progress second = progress(shelf);

        assertThat(first.ok()).isEqualTo(1);
        assertThat(first.faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.says()).isEqualTo("kill of n1"));
        assertThat(second.ok()).isEqualTo(1);
        assertThat(second.fail()).isEqualTo(1);
        assertThat(second.faults()).isEmpty();

        runs.judged("live", "smoke", 3, SomeRuns.WATCH);
        assertThat(shelf.run(runs.root().resolve("live")))
                .get()
                .isInstanceOfSatisfying(
                        JudgedRun.class, run -> assertThat(run.fingerprints()).containsExactly(SomeRuns.WATCH));
    }

    private Progress progress(Shelf shelf) {
        return ((UnderWay) shelf.run(runs.root().resolve("live")).orElseThrow()).progress();
    }
}
