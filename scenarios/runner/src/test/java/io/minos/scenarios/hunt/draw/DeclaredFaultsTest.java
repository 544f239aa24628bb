package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.StorePace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults that a hunt draws only for a store that is declared to survive them. */
class DeclaredFaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reference      | , hosts: namespaces | ''                                  | promises.survives
            reference      | , hosts: namespaces | promises: {survives: [kill]}        | promises.survives
            reference      | , hosts: namespaces | promises: {survives: [new-address]} |
            etcd:/bin/true | , hosts: namespaces | ''                                  |
            etcd:/bin/true | ''                  | ''                                  | add --hosts namespaces
            """)
    void a_new_address_is_drawn_only_where_the_profile_or_the_scenario_declares_it(
            String target, String hosts, String promises, String whyNot) throws IOException {
        Scenario scenario = ScenarioFile.parse(
                "subject.yaml",
                "name: subject\nworkloads: [{kind: register}]\n" + "cluster: {target: '" + target + "'" + hosts + "}\n"
                        + promises);
        StoreProgram program = Stores.program(target);
        var subject = new Subject(
                scenario,
                List.of(),
                Optional.of(program),
                "",
                Plan.offerOfStoreAndPlace(scenario.cluster(), program),
                StorePace.UNKNOWN);

        Optional<String> reason = subject.whyNot(FaultKind.NEW_ADDRESS, 3);

        if (whyNot == null) {
            assertThat(reason).isEmpty();
        } else {
            assertThat(reason).get().asString().contains(whyNot);
        }
    }

    @ParameterizedTest
    @CsvSource({"reference, '', false", "etcd:/bin/true, '', false", "reference, memory-limit, true"})
    void short_memory_is_drawn_only_where_it_is_declared(String target, String survives, boolean isDrawn)
            throws IOException {
        Scenario scenario = ScenarioFile.parse(
                "subject.yaml",
                "name: subject\nworkloads: [{kind: register}]\n" + "cluster: {target: '" + target
                        + "'}\npromises: {survives: [" + survives + "]}");
        StoreProgram program = Stores.program(target);
        var subject = new Subject(
                scenario,
                List.of(),
                Optional.of(program),
                "",
                Plan.offerOfStoreAndPlace(scenario.cluster(), program),
                StorePace.UNKNOWN);

        assertThat(subject.whyNot(FaultKind.MEMORY_LIMIT, 3).isEmpty()).isEqualTo(isDrawn);
    }
}
