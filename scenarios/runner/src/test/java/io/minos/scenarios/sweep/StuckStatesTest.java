package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StuckStatesTest {
    private final List<String> repeats = new ArrayList<>();
    private final StuckStates<String> stuck = new StuckStates<>(Duration.ofSeconds(4), repeats::add);

    @Test
    void only_a_symptom_that_has_lasted_for_the_whole_bound_is_not_waited_for_again() {
        stuck.add(new StuckStates.Stuck<>("a", Set.of("bad checksum")));
        stuck.add(new StuckStates.Stuck<>("b", Set.of("bad checksum")));
        stuck.add(new StuckStates.Stuck<>("c", Set.of()));
        assertThat(repeats).isEmpty();

        stuck.prove(stuck.take().orElseThrow().symptom());
        stuck.add(new StuckStates.Stuck<>("d", Set.of("bad checksum")));

        assertThat(repeats).containsExactly("b", "d");
        assertThat(stuck.take().orElseThrow().state()).isEqualTo("c");
        assertThat(stuck.take()).isEmpty();
    }

    @Test
    void a_crash_is_waited_for_again_only_if_another_file_has_lost_data() {
        stuck.prove(Set.of("crash: locked, with data lost from table"));
        stuck.add(new StuckStates.Stuck<>("no file", Set.of("crash: locked")));
        stuck.add(new StuckStates.Stuck<>("another file", Set.of("crash: locked, with data lost from index")));

        assertThat(repeats).containsExactly("no file");
    }

    @Test
    void a_slow_store_gets_more_patience() {
        stuck.recoveredIn(Duration.ofSeconds(1));
        assertThat(stuck.patience()).contains(Duration.ofSeconds(4));
        stuck.recoveredIn(Duration.ofSeconds(3));
        assertThat(stuck.patience()).contains(Duration.ofSeconds(9));
    }
}
