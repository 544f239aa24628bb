package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every run takes 20 s unless a test prolongs it, and the store has replicas. */
@Timeout(120)
class SeedOrderTest extends HuntFixture {
    @BeforeEach
    void dealThemes() {
        runner.themes = seed -> seed % 10 == 0 ? "sweep" : seed % 2 == 0 ? "io-points" : "storm";
    }

    @Test
    void the_first_seed_is_followed_by_a_storm_and_a_sweep() throws Exception {
        freshSeed = 2;
        hunt(minutes(1, 0));

        assertThat(runner.performed).containsExactly(2L, 3L, 10L);
    }

    @Test
    void a_long_run_puts_off_the_next_of_its_sort_also_after_a_resumption() throws Exception {
        runner.behaviours.put(10L, (run, seed) -> {
            runner.nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            FakeHuntRunner.ending(Verdict.VALID).perform(run, seed);
        });
        hunt(minutes(2, 0));
        hunt(minutes(4, 0));

        assertThat(runner.performed).hasSize(9).contains(10L).doesNotContain(20L);

        hunt(minutes(14, 0));

        assertThat(runner.performed).contains(20L).doesNotHaveDuplicates();
    }

    @Test
    void leaks_and_ballast_come_after_the_first_five_minutes() throws Exception {
        List<String> themes = List.of("leaks", "storm", "late", "sweep", "tour", "contention", "io-points", "recovery", "file");
        runner.themes = seed -> themes.get((int) (seed % themes.size()));

        hunt(minutes(5, 0));

        assertThat(runner.performed).map(runner::theme).contains("tour", "contention").doesNotContain("leaks", "late");

        hunt(minutes(30, 0));

        assertThat(runner.performed).map(runner::theme).containsAll(themes);
    }

    @Test
    void a_number_of_runs_takes_the_seeds_in_a_row() throws Exception {
        hunt(runs(4));

        assertThat(runner.performed).containsExactly(1L, 2L, 3L, 4L);
    }
}
