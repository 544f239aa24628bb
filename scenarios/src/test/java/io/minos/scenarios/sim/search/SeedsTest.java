package io.minos.scenarios.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.Swarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every build simulates the same seeds. {@code ./minos sim --until-failure} tries new ones. */
@Tag("long")
class SeedsTest {
    private static final int FIXED = 40;
    private static final Overrides LOAD = new Overrides(Optional.empty(), Optional.empty(), Optional.of(Duration.ofSeconds(60)), Optional.empty(), Optional.empty());
    private static final int JOBS = 2;

    private final List<String> violations = new CopyOnWriteArrayList<>();

    @Test
    void fixed_seeds_break_no_promise() throws Exception {
        assertAllValid(1, FIXED, FIXED * 2 / 5);
    }

    private void assertAllValid(long first, int count, int undecidedMax) throws Exception {
        SearchResult tally = new SeedSearch(new SeedSearch.Plan(first, first + count - 1, JOBS, false), seed -> Swarm.draw(seed, LOAD), SimulatedRun::play, this::found).run(() -> false);

        assertThat(violations).isEmpty();
        assertThat(tally.firstFailure()).isEmpty();
        assertThat(tally.seeds()).isEqualTo(count);
        assertThat(tally.doubts().values().stream().mapToLong(SearchResult.Doubt::seeds).sum()).isEqualTo(tally.undecided());
        // One in six, as a rule, mostly of a quota that was hit too late to see it lifted; of a few seeds sometimes more.
        assertThat(tally.undecided()).as("of " + count + " seeds, those that showed a check too little").isLessThanOrEqualTo(undecidedMax);
    }

    private void found(Played played) {
        violations.add("./minos sim --seconds-simulated " + LOAD.duration().orElseThrow().toSeconds() + " --seed " + played.seed() + ": " + played.violation().orElseThrow());
    }
}
