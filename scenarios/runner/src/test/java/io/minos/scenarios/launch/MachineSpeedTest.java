package io.minos.scenarios.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Performance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MachineSpeedTest {
    private static List<Performance> run(long medianMillis) {
        return List.of(
                new Performance("write", 900, 900, 0, 0, 90, medianMillis * 1_000_000, 0, 0),
                new Performance("status", 9, 9, 0, 0, 1, 1, 0, 0));
    }

    @Test
    void the_slowdown_grows_as_fewer_processors_are_free_and_is_bounded() {
        assertThat(Stream.of(2.0, 1.8, 0.5, 0.0).map(free -> new MachineSpeed(() -> free).slowdown()))
                .containsExactly(1, 1, 4, 8);
    }

    @Test
    void slow_responses_count_while_most_of_the_last_runs_have_them() {
        var speed = new MachineSpeed(() -> 2);
        List<Integer> slowdowns = new ArrayList<>();
        for (long millis : new long[] {2, 100, 100, 2, 2}) {
            speed.observe(run(millis));
            slowdowns.add(speed.slowdown());
        }
        assertThat(slowdowns).containsExactly(1, 1, 4, 4, 1);
    }

    @Test
    void one_slow_run_does_not_count_and_runs_side_by_side_let_slow_runs_be_forgotten() {
        var speed = new MachineSpeed(() -> 2);
        speed.observe(run(100));
        assertThat(speed.slowdown()).isEqualTo(1);

        speed.observe(run(100));
        speed.observeShared();
        speed.observeShared();
        assertThat(speed.slowdown()).isEqualTo(1);
    }
}
