package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.run.schedule.LoadedState;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadedStateTest {
    private long nanos;
    private Optional<MemoryCluster.Leadership> leads = Optional.of(new MemoryCluster.Leadership("n1", 2));

    private final LoadedState state = new LoadedState(
            new MemoryCluster() {
                @Override
                public Optional<Leadership> leadership() {
                    return leads;
                }
            },
            Optional::empty,
            () -> false,
            () -> nanos);

    private Duration age() {
        return state.reign().orElseThrow().age();
    }

    @Test
    void a_leader_is_at_most_as_old_as_the_last_look_that_did_not_find_it() {
        assertThat(age()).as("found there by the first look").isGreaterThan(Duration.ofHours(1));
        nanos = 50;
        leads = Optional.empty();
        assertThat(state.reign()).isEmpty();
        nanos = 90;
        leads = Optional.of(new MemoryCluster.Leadership("n1", 3));
        assertThat(age()).as("elected again").isEqualTo(Duration.ofNanos(40));
        nanos = 100;
        assertThat(age()).isEqualTo(Duration.ofNanos(50));
    }
}
