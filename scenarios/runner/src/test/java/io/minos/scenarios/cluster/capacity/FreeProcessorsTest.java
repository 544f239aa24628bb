package io.minos.scenarios.cluster.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FreeProcessorsTest {
    private long seconds;
    private double idle = 2;
    private final FreeProcessors jobs =
            new FreeProcessors(8, 3, any -> true, () -> idle, () -> seconds * 1_000_000_000);

    @Test
    void on_busy_processors_only_a_few_stuck_clusters_are_replaced() {
        var two = new FreeProcessors(2, 6, any -> true, () -> 0, () -> ++seconds * 1_000_000_000);

        assertThat(two.allowsReplacement(1, 1, false)).isFalse();
        assertThat(two.allowsReplacement(2, 2, true)).isTrue();
        assertThat(two.allowsReplacement(3, 3, true)).isFalse();
    }

    @Test
    void more_clusters_than_processors_need_a_whole_idle_one() {
        var two = new FreeProcessors(2, 6, any -> true, () -> idle, () -> seconds * 1_000_000_000);
        seconds += 10;
        idle = 0.9;
        assertThat(two.test(2)).isFalse();
        seconds += 10;
        idle = 1;
        assertThat(two.test(2)).isTrue();
    }

    @Test
    void a_further_cluster_starts_only_after_the_last_one_has_left_a_processor_idle() {
        assertThat(jobs.test(0)).isTrue();
        assertThat(jobs.test(1)).as("before its load is known").isFalse();
        seconds += 10;
        assertThat(jobs.test(1)).isTrue();
        seconds += 10;
        assertThat(jobs.test(3)).as("at the limit").isFalse();
        seconds += 10;
        idle = 0.3;
        assertThat(jobs.test(1)).as("in place of one that has ended").isTrue();
        seconds += 10;
        assertThat(jobs.test(2)).isFalse();
        idle = 0;
        assertThat(jobs.test(1)).isFalse();
        assertThat(jobs.test(0)).isTrue();
    }
}
