package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.shrink.ScenarioSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StormFormTest {
    private static Scenario read(String rest) {
        return ScenarioValidator.checked(ScenarioFile.parse("s", "name: s\nworkloads: [{kind: set}]\n" + rest), "s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "storm: {kinds: [kill, pause]}",
                "storm: {rate: 0.5, round: 2s, calm: 20s, for: 5ms .. 1s, kinds: [{kind: latency, weight: 3, for: 2s,"
                        + " target: [leader, all], parameters: {latency: 5ms}}, clog]}\nfaults: [{kind: wipe, for: 1s}]"
            })
    void a_storm_reads_back_as_it_is_written(String storm) {
        Scenario scenario = read(storm);

        assertThat(new StormTable(scenario.faults()).entries()).hasSize(2);
        assertThat(ScenarioFile.parse("s", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{kinds: []}; must list faults",
                "{kinds: [wipe]}; list it under faults",
                "{kinds: [kill], rate: 0}; from 0.01 to 100",
                "{kinds: [kill], for: 2s..1s}; a range such as",
                "{kinds: [kill], round: 0s}; from 1ms to 5m",
                "{kinds: [{kind: kill, weight: 0}]}; from 1 to 1000",
                "{kinds: [pause, {kind: kill, target: n9}]}; storm.kinds[1].target"
            })
    void a_wrong_storm_is_refused(String storm, String complaint) {
        assertThatThrownBy(() -> read("storm: " + storm)).hasMessageContaining(complaint);
    }

    @Test
    void a_storm_may_hit_all_nodes_and_has_no_number_of_faults() {
        Scenario scenario = read("storm: {kinds: [kill, pause]}");

        assertThat(BlastRadius.of(scenario).toString())
                .startsWith("at most 3 of 3")
                .doesNotContain("more");
        assertThat(ScenarioSize.of(scenario).line()).startsWith("a storm of 2 kinds, 30 s");
    }

    @Test
    void a_fault_that_would_leave_no_calm_is_refused() {
        assertThatThrownBy(() -> read("storm: {kinds: [kill]}\nfaults: [{kind: pause}]"))
                .hasMessageContaining("must end before the storm");
    }
}
