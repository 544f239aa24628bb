package io.minos.scenarios.run.composer;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.measure.assertion.TestTemplate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CommandScheduleTest {
    /** Returns what is running after each start, while commands end at random. */
    private static List<List<String>> play(long seed, String... commands) {
        var random = new SplittableRandom(seed);
        var schedule = new CommandSchedule(new TestTemplate(List.of(commands)), 3, random);
        List<String> running = new ArrayList<>();
        List<List<String>> states = new ArrayList<>();
        for (int step = 0; step < 500; step++) {
            schedule.next(running).ifPresent(command -> {
                running.add(command);
                states.add(List.copyOf(running));
            });
            running.removeIf(command -> random.nextInt(8) == 0);
        }
        return states;
    }

    @Test
    void parallel_drivers_overlap_and_a_serial_driver_has_only_anytime_commands_beside_it() {
        var states = play(1, "first_a", "parallel_driver_a", "serial_driver_a", "anytime_a", "finally_a");

        assertThat(states.stream()
                        .map(running -> running.stream()
                                .map(name -> name.substring(0, 1))
                                .sorted()
                                .collect(Collectors.joining())))
                .contains("appp", "as")
                .allMatch(state -> state.matches("a?(p{0,3}|s)"));
    }

    @Test
    void a_singleton_runs_once_and_as_the_only_driver_of_its_run() {
        Set<String> chosen = new HashSet<>();
        for (long seed = 0; seed < 20; seed++) {
            List<String> seen = play(seed, "parallel_driver_a", "singleton_driver_a", "singleton_driver_b").stream()
                    .flatMap(List::stream)
                    .toList();
            chosen.addAll(seen);

            assertThat(seen.size() == 1 || seen.stream().allMatch("parallel_driver_a"::equals))
                    .isTrue();
        }
        assertThat(chosen).hasSize(3);
    }
}
