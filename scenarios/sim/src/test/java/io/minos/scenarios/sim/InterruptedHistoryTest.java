package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code --fail-fast}, and {@code recheck} after a crash, judge a history that ends anywhere. No check may take what is
 * merely missing for a violation. {@code -Dprefix.seeds=N} tries more seeds.
 */
@Tag("oracle")
class InterruptedHistoryTest {
    private static final int CUTS = 8;

    static LongStream seeds() {
        long first = Long.getLong("minos.seed", 1);
        long count = Long.getLong("prefix.seeds", Boolean.getBoolean("minos.deep") ? 50 : 5);
        return LongStream.range(first, first + count);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void no_prefix_of_a_correct_history_has_a_violation(long seed) {
        SimulatedScenario scenario =
                Swarm.draw(seed, RunOptions.NONE.with(RunOption.TIME_LIMIT, Duration.ofSeconds(15)));
        Played played = SimulatedRun.play(scenario, seed);
        assertThat(played.violation()).isEmpty();
        History whole = History.of(played.history());
        int load = (int) whole.phaseIndex("load").orElseThrow();
        int heal = (int) whole.phaseIndex("heal").orElseThrow();
        var random = new Random(seed);

        for (int cut = 0; cut < CUTS; cut++) {
            // Every other cut lies after the load, which is a small part of the history.
            int end = cut % 2 == 0
                    ? random.nextInt(load, heal) + 1
                    : random.nextInt(heal, whole.events().size());
            var ruling = HistoryChecks.judge(
                    whole.events().subList(0, end),
                    scenario.scenario().checks(),
                    scenario.world().clocks().driftMax());
            assertThat(ruling.violation())
                    .as("the first %d events, with the heal at %d", end, heal)
                    .isEmpty();
        }
    }
}
