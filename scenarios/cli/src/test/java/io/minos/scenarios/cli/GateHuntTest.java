package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Merge;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A hunt as the gate's evidence. */
class GateHuntTest extends GateFixture {
    private FakeRun drawn(long seed) {
        return run("kills", seed)
                .with("scenario", "hunt")
                .with("scenarioSha256", Sha256.ofText("drawn " + seed))
                .with("durationMillis", 10_000);
    }

    private void hunt(String place, long firstSeed, Verdict... verdicts) {
        hunt(place, Shard.WHOLE, firstSeed, verdicts);
    }

    private void hunt(String place, Shard shard, long firstSeed, Verdict... verdicts) {
        try (var hunt = CampaignDirectory.open(directory.resolve(place), CampaignState.ofHunt(BUILD, shard))) {
            for (int i = 0; i < verdicts.length; i++) {
                drawn(firstSeed + i).verdict(verdicts[i]).in(hunt.beginDrawn("etcd", firstSeed + i));
                hunt.end(CampaignRun.drawnName(firstSeed + i));
            }
        }
    }

    @Test
    void a_policy_demands_drawn_runs_and_their_load_and_replays_add_nothing() throws IOException {
        hunt("hunt", 1, Verdict.VALID, Verdict.VALID);
        drawn(1).with("seed", 7).in("more/replay");
        drawn(8).with("seed", 2).in("more/shrunk");
        run("kills", 9).in("more/fixed");

        assertThat(gate("hunt: {runs: 2, load: 20s}", "hunt", "more")).isEqualTo(SHIP);
        assertThat(report("gate.md")).contains("| Scenario | hunt | kills |");
        assertThat(gate("hunt: {runs: 3}", "hunt", "more")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("The gate counts 2 random runs; the policy demands 3.");
        assertThat(gate("hunt: {load: 21s}", "hunt", "more")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void the_share_of_unknown_runs_excuses_drawn_runs_only() {
        hunt("hunt", 1, Verdict.VALID, Verdict.VALID, Verdict.VALID, Verdict.UNKNOWN);
        run("kills", 9).verdict(Verdict.UNKNOWN).in("fixed");

        assertThat(gate("hunt: {runs: 1}", "hunt")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("hunt: {unknown: 24%}", "hunt")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("hunt: {unknown: 25%}", "hunt")).isEqualTo(SHIP);
        assertThat(gate("hunt: {unknown: 25%}", "hunt", "fixed")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_violation_holds_up_the_release_even_if_its_run_is_deleted() throws IOException {
        hunt("hunt", 1, Verdict.VALID, Verdict.INVALID);

        assertThat(gate("hunt: {runs: 1}", "hunt")).isEqualTo(DO_NOT_SHIP);
        FileTrees.delete(directory.resolve("hunt/runs/hunt-2"));
        assertThat(gate("hunt: {runs: 1}", "hunt")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_hunt_does_not_ship_without_all_its_shards_whether_merged_or_not() {
        hunt("first", new Shard(1, 2), 1, Verdict.VALID);
        hunt("second", new Shard(2, 2), 2, Verdict.VALID);
        Merge.into(directory.resolve("merged"), List.of(directory.resolve("second")));

        assertThat(gate("{}", "second")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("lacks 1 shard", "shard 1/2");
        assertThat(gate("{}", "merged")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "first", "second")).isEqualTo(SHIP);
        assertThat(gate("{}", "first", "merged")).isEqualTo(SHIP);
    }

    @Test
    void the_runs_of_a_hunt_do_not_ship_without_its_list_of_runs() throws IOException {
        hunt("hunt", 1, Verdict.VALID, Verdict.INVALID);
        FileTrees.delete(directory.resolve("hunt/runs/hunt-2"));
        Files.delete(directory.resolve("hunt/campaign.json"));

        assertThat(gate("hunt: {runs: 1}", "hunt")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("is a run of a hunt");
    }

    @Test
    void another_hunt_meets_the_policy_that_was_drafted_from_the_first() {
        hunt("first", 1, Verdict.VALID, Verdict.VALID, Verdict.VALID, Verdict.VALID);
        hunt("second", 11, Verdict.VALID, Verdict.VALID, Verdict.VALID);

        minos("gate", "--init", "first");

        assertThat(printed).contains("runs: 2").doesNotContain("hunt@");
        assertThat(gate(printed, "second")).isEqualTo(SHIP);
    }

    @Test
    void a_demand_without_a_value_is_refused() {
        hunt("hunt", 1, Verdict.VALID);

        assertThat(gate("hunt: {}", "hunt")).isEqualTo(Main.USAGE);
        assertThat(gate("hunt: {runs: 1, load: }", "hunt")).isEqualTo(Main.USAGE);
    }

    @Test
    void hunts_with_different_settings_are_not_added_up() {
        hunt("first", 1, Verdict.VALID, Verdict.VALID);
        hunt("second", 11, Verdict.VALID);
        assertThat(gate("hunt: {runs: 3}", "first", "second")).isEqualTo(SHIP);

        write(directory.resolve("first/hunt.json"), "{\"subject\": {\"set\": \"sync=off\"}}");

        assertThat(gate("hunt: {runs: 3}", "first", "second")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("counts 2 random runs", "They have --set sync=off.");
    }
}
