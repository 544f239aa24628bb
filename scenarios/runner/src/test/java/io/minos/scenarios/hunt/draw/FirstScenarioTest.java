package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.EpisodeStep;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class FirstScenarioTest {
    @ParameterizedTest
    @ValueSource(strings = {"reference", "etcd", "redis", "zookeeper"})
    void the_first_run_has_real_faults_and_a_storm_and_is_an_ordinary_file(String target) throws Exception {
        Scenario subject = ScenarioFile.parse(
                "subject.yaml", "name: subject\nworkloads: [{kind: register}]\ncluster: {target: " + target + "}");
        ScenarioDraw draw = ScenarioDraw.of(subject, List.of(), List.of());

        Scenario first = draw.first(List.of(), true);

        assertThat(first.episodes().get(0).faults().map(FaultSpec::kind)).contains(FaultKind.KILL);
        assertThat(first.episodes().get(0).steps().subList(0, 2)).hasAtLeastOneElementOfType(EpisodeStep.Inject.class);
        assertThat(first.hasStorm()).isTrue();
        assertThat(draw.first(List.of(), false).hasStorm()).isFalse();
        assertThat(ScenarioFile.parse("first.yaml", ScenarioText.full(first))).isEqualTo(first);
        assertThat(Plan.of(
                                ScenarioValidator.checked(first, "first.yaml"),
                                Subject.of(subject, List.of()).offer())
                        .skippedFaults())
                .isEmpty();
    }
}
