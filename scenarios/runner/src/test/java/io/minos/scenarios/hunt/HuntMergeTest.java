package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.campaign.Merge;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Merging the shards of a hunt. */
@Timeout(120)
class HuntMergeTest extends HuntFixture {
    private final List<String> merged = new ArrayList<>();

    @Test
    void merged_shards_have_all_runs_findings_and_time_once() throws Exception {
        runner.behaviours.put(1L, violating("gap"));
        runner.behaviours.put(2L, violating("gap"));
        for (int index = 1; index <= 2; index++) {
            shard = new Shard(index, 3);
            out = root.resolve("shards/" + index);
            hunt(new HuntLimits(Optional.empty(), 2, Duration.ofMinutes(1), false));
        }
        out = root.resolve("whole");

        merge(root.resolve("shards/2"));
        merge(root.resolve("shards/1"));
        HuntResult result = merge(root.resolve("shards"));

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(merged).anyMatch(line -> line.endsWith("Not counted: Shard 3/3 is missing."));
        assertThat(json().path("findings")).hasSize(1);
        assertThat(json().at("/findings/0/runs")).hasSize(2);
        assertThat(json().at("/findings/0/shrunk/files/draft").asText()).isEqualTo("draft.md");
        assertThat(json().path("spentMillis").asLong()).isEqualTo(4 * 20_000 + 60_000);
        assertThat(out.resolve("runs").toFile().list())
                .containsExactlyInAnyOrder("hunt-1", "hunt-2", "hunt-4", "hunt-5");
        assertThat(root.resolve("shards/2/summary.md")).content().contains("New: watch/gap", "shard: 2/3");

        accept("watch/gap");
        assertThat(merge(root.resolve("shards")).exitCode())
                .as("a shard is missing")
                .isEqualTo(2);
    }

    @Test
    void a_merge_does_not_pass_until_it_has_every_shard() throws Exception {
        for (int index = 1; index <= 2; index++) {
            shard = new Shard(index, 2);
            out = root.resolve("shards/" + index);
            assertThat(hunt(runs(1))).isZero();
        }
        out = root.resolve("half");
        merge(root.resolve("shards/2"));
        assertThat(merged).contains("MISSING: No run showed a violation, but the hunt lacks 1 shard.");
        assertThat(out.resolve("junit.xml")).content().contains("errors=\"1\"", "name=\"shard 1/2\"");
        shard = Shard.WHOLE;
        assertThat(hunt(runs(2))).as("resumed").isEqualTo(2);

        out = root.resolve("whole");
        assertThat(merge(root.resolve("half")).exitCode()).isEqualTo(2);
        HuntResult result = merge(root.resolve("shards/1"));
        assertThat(result.exitCode()).isZero();
        assertThat(merged).noneMatch(line -> line.contains("is missing"));
    }

    @Test
    void a_merge_keeps_a_violation_whose_run_was_deleted() throws Exception {
        runner.behaviours.put(1L, violating("gap"));
        hunt(runs(1));
        FileTrees.delete(run(1));
        runner.behaviours.clear();
        out = root.resolve("rerun");
        hunt(runs(1));

        out = root.resolve("at-once");
        assertThat(merge(root).exitCode()).isEqualTo(1);
        out = root.resolve("rerun-first");
        assertThat(merge(root.resolve("rerun")).exitCode()).isZero();
        assertThat(merge(root.resolve("hunt")).exitCode()).isEqualTo(1);
    }

    private HuntResult merge(Path hunts) throws IOException {
        merged.clear();
        return HuntMerge.complete(out, Merge.into(out, List.of(hunts)), List.of(hunts), baseline, merged::add);
    }

    @Test
    void every_report_names_what_a_machine_lacked_also_after_a_merge() throws Exception {
        shard = new Shard(1, 2);
        out = root.resolve("shards/1");
        hunt(runs(1));
        assertThat(printed()).doesNotContain("Not possible", "did not allow");

        machineLacks = Map.of("power-cut", "needs perl");
        shard = new Shard(2, 2);
        out = root.resolve("shards/2");
        hunt(runs(2));
        assertThat(printed())
                .contains(
                        "Not possible on this machine: power-cut needs perl.",
                        "This machine could not inject power-cut.");
        assertThat(out.resolve("summary.md")).content().contains("in 2 of 2 runs: power-cut needs perl.");

        out = root.resolve("whole");
        String sentence = "Not possible in 2 of 3 runs: power-cut needs perl.";
        merge(root.resolve("shards"));
        assertThat(merged).anyMatch(line -> line.endsWith(sentence));
        assertThat(List.of("summary.md", "junit.xml", "hunt.html"))
                .allSatisfy(file -> assertThat(out.resolve(file)).content().contains(sentence));
    }
}
