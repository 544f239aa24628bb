package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code gate --init} makes of runs that differ. */
class GateDraftTest extends GateFixture {
    private FakeRun withEpisodes(long seed, long millis) {
        return run("kills", seed)
                .with("durationMillis", millis)
                .with(
                        "planAccount",
                        Map.of(
                                "episodes",
                                Map.of("planned", 28, "happened", 28),
                                "injections",
                                Map.of(),
                                "stretched",
                                0,
                                "mostStretched",
                                List.of(),
                                "recoveries",
                                Map.of("planned", 0, "happened", 0),
                                "loadMillis",
                                Map.of("planned", 1000, "happened", 1000),
                                "unshownNodes",
                                List.of()));
    }

    private String draft() throws IOException {
        assertThat(minos("gate", "--init", "runs", "--out=" + directory.resolve("draft.yaml")))
                .as(printed)
                .isZero();
        return Files.readString(directory.resolve("draft.yaml"));
    }

    @Test
    void the_next_run_meets_a_draft_although_its_episodes_are_faster() throws IOException {
        withEpisodes(1, 5196).in("runs/1");
        withEpisodes(1, 3000).in("next/1");

        String draft = draft();

        assertThat(draft).contains("minDuration: {kills: 1s}");
        assertThat(gate(draft, "next")).as(printed).isEqualTo(SHIP);
    }

    @Test
    void a_shorter_run_with_the_same_seed_is_long_enough() throws IOException {
        run("kills", 1).with("durationMillis", 9000).in("runs/1");
        run("kills", 1).with("durationMillis", 7000).in("runs/2");

        assertThat(draft()).contains("minDuration: {kills: 7s}");
        assertThat(printed).doesNotContain("warning");
    }

    @Test
    void a_draft_names_the_runs_that_it_sets_aside() throws IOException {
        run("smoke", 1).of("3.6.17", REBUILD).in("runs/old");
        run("kills", 1).in("runs/new");

        assertThat(draft()).doesNotContain("smoke");
        assertThat(printed)
                .contains("sets aside " + directory.resolve("runs/old"), "another build")
                .doesNotContain("runs/new");
    }
}
