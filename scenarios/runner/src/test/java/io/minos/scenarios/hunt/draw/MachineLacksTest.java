package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.IoPoints;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineLacksTest {
    private static Map<String, String> lacks(String promises, FaultKind... missing) {
        Subject here =
                Subject.of(ScenarioFile.parse("s.yaml", "name: s\nworkloads: [{kind: set}]\n" + promises), List.of());
        Offer machine = new Offer() {
            @Override
            public Optional<Lack> lacks(FaultKind kind) {
                return List.of(missing).contains(kind) ? Lack.withRemedy("needs root") : Optional.empty();
            }
        };
        var subject = new Subject(
                here.scenario(),
                List.of(),
                here.program(),
                here.version(),
                Plan.offerOfStoreAndPlace(
                                here.scenario().cluster(), here.program().orElseThrow())
                        .and(machine),
                here.pace());
        return new ScenarioDraw(subject, MixedVersions.of(subject, List.of()), IoPoints.NONE).machineLacks();
    }

    @Test
    void only_faults_that_another_machine_would_draw_are_named() {
        assertThat(lacks("", FaultKind.POWER_CUT, FaultKind.IO_POINT, FaultKind.UPGRADE))
                .containsOnlyKeys("power-cut", "io-point", "sweep")
                .containsEntry("power-cut", "needs root");
        assertThat(lacks("promises: {except: [power-cut]}", FaultKind.POWER_CUT))
                .doesNotContainKey("power-cut");
        assertThat(lacks("")).doesNotContainKey("power-cut");
    }
}
