package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.F;
import io.minos.scenarios.sim.search.ReplayFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedStormTest {
    @Test
    void a_storm_injects_many_faults_and_its_file_replays_them() {
        List<String> log = new ArrayList<>();
        List<String> again = new ArrayList<>();

        Played played = SimulatedRun.play(SimulatedScenarioFile.parse("storm.yaml", """
                name: storm
                duration: 12s
                rate: 50
                workloads: [{kind: register}]
                storm: {kinds: [partition, pause, kill], for: 1ms..1s}
                """), 1, log::add);
        SimulatedRun.play(SimulatedScenarioFile.parse("replay.yaml", ReplayFile.file(played)), 1, again::add);

        assertThat(played.violation()).isEmpty();
        assertThat(played.doubts()).isEmpty();
        assertThat(played.history())
                .filteredOn(event -> event.f().equals(F.FAULT_INJECT))
                .hasSizeGreaterThan(12);
        assertThat(again).isEqualTo(log);
    }
}
