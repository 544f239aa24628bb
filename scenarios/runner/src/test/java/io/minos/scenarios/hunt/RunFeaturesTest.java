package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.measure.state.StateReach;
import io.minos.scenarios.hunt.draw.Feature;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunFeaturesTest {
    @Test
    void a_setting_is_idle_if_no_node_reached_a_state_that_names_it() {
        List<StateReach> states = List.of(
                new StateReach(0, Map.of(), List.of("max-wals", "snapshot-count")),
                new StateReach(3, Map.of(), List.of("snapshot-count")));

        assertThat(List.of("max-wals=1", "snapshot-count=5", "pre-vote=true"))
                .filteredOn(setting -> RunFeatures.isIdleSetting(new Feature(Feature.SETTING, setting), states))
                .containsExactly("max-wals=1");
    }
}
