package io.minos.scenarios.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.Swarm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every build simulates the same seeds. {@code ./minos test --deep} tries new ones. */
@Tag("long")
@Tag("oracle")
class SeedsTest {
    private static final long FIRST = Long.getLong("minos.seed", 1);
    private static final int SEEDS = Integer.getInteger("minos.seeds", Boolean.getBoolean("minos.deep") ? 600 : 60);
    private static final int JOBS = 2;

    @Test
    void the_correct_node_violates_nothing_and_under_two_percent_of_the_seeds_are_undecided() throws Exception {
        var plan = new SeedSearch.Plan(FIRST, FIRST + SEEDS - 1, JOBS, false);

        SearchResult tally = new SeedSearch(plan, Swarm::draw, SimulatedRun::play, found -> {}).run(() -> false);

        assertThat(tally.violations()).as("replay with ./minos sim --seed N").isEmpty();
        assertThat(tally.firstFailure()).isEmpty();
        assertThat(tally.seeds()).isEqualTo(SEEDS);
        assertThat(tally.undecided())
                .as("%s", tally.doubts())
                .isLessThanOrEqualTo(SEEDS / 50)
                .isEqualTo(tally.doubts().values().stream()
                        .mapToLong(SearchResult.Doubt::seeds)
                        .sum());
    }
}
