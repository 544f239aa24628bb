package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UpgradesTest {
    private final Scenario kills = Catalogue.scenario("kills");

    private static List<FaultSpec> upgrades(Scenario scenario) {
        return scenario.faults().stream()
                .filter(fault -> fault.kind() == FaultKind.UPGRADE)
                .toList();
    }

    @Test
    void only_the_nodes_of_a_compose_file_can_be_upgraded_to_an_image() {
        assertThatThrownBy(() -> Upgrades.requirePrograms(Upgrades.over(kills, List.of("image:etcd:v3.6"))))
                .hasMessageContaining("nothing can be upgraded to image:etcd:v3.6: only the nodes of a Compose file");
    }

    @Test
    void the_whole_cluster_runs_one_version_before_the_first_node_runs_the_next() {
        Scenario upgraded = Upgrades.over(kills, List.of("etcd:/a", "etcd:/b"));
        assertThat(upgraded.faults()).containsAll(kills.faults());
        assertThat(upgrades(upgraded))
                .extracting(fault -> fault.target().named().toList() + " "
                        + fault.parameters().get("to"))
                .containsExactly(
                        "[n1] etcd:/a", "[n2] etcd:/a", "[n3] etcd:/a", "[n1] etcd:/b", "[n2] etcd:/b", "[n3] etcd:/b");
    }

    @Test
    void each_has_its_turn_well_before_the_load_ends() {
        assertThat(upgrades(Upgrades.over(kills, List.of("etcd:/a"))))
                .extracting(fault -> ((Trigger.After) fault.trigger()).delay())
                .containsExactly(Duration.ofMillis(8400), Duration.ofMillis(16_800), Duration.ofMillis(25_200));
    }

    @Test
    void a_program_that_is_not_here_is_named_before_anything_starts() {
        assertThatThrownBy(() -> Upgrades.requirePrograms(Upgrades.over(kills, List.of("etcd:/no/such/etcd"))))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("nothing can be upgraded to etcd:/no/such/etcd: /no/such/etcd is not an executable file");
    }
}
