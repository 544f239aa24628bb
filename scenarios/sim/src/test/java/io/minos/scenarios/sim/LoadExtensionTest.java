package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.sim.search.ReplayFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadExtensionTest {
    /** The only node is dead for the first two seconds of a load of one second. */
    private static SimulatedScenario outage(int extensionsMax) {
        return SimulatedScenarioFile.parse("outage.yaml", """
                name: outage
                cluster: {nodes: 1}
                duration: 1s
                rate: 100
                workloads: [{kind: register}]
                faults: [{kind: kill, target: n1, at: 0s, for: 2s}]
                simulation: {extensionsMax: %d}
                """.formatted(extensionsMax));
    }

    @Test
    void a_load_is_doubled_until_the_checks_have_evidence_and_its_file_replays_the_last_attempt() {
        List<String> log = new ArrayList<>();

        Played played = SimulatedRun.play(outage(5), 1, log::add);

        assertThat(played.violation()).isEmpty();
        assertThat(played.doubts()).isEmpty();
        assertThat(played.scenario().scenario().duration()).hasSeconds(4);
        assertThat(log).filteredOn(line -> line.startsWith("#")).hasSize(2);
        SimulatedScenario replay = SimulatedScenarioFile.parse("replay.yaml", ReplayFile.file(played));
        assertThat(replay.extensionsMax()).isZero();
        assertThat(SimulatedRun.play(replay, 1).eventHash()).isEqualTo(played.eventHash());
    }

    @Test
    void a_seed_without_evidence_after_the_last_extension_stays_undecided() {
        Played played = SimulatedRun.play(outage(1), 1);

        assertThat(played.scenario().scenario().duration()).hasSeconds(2);
        assertThat(played.doubts()).anyMatch(doubt -> doubt.startsWith("evidence: "));
    }

    @Test
    void the_number_of_extensions_has_a_limit() {
        assertThatThrownBy(() -> outage(9)).hasMessageContaining("extensionsMax must be from 0 to 8");
    }
}
