package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.FaultKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpisodeFormTest {
    private static Scenario read(String steps) {
        return ScenarioValidator.checked(
                ScenarioFile.parse(
                        "s.yaml",
                        "name: s\nworkloads: [{kind: register}]\nepisodes: [{name: 'a: b', steps: [" + steps + "]}]"),
                "s.yaml");
    }

    @Test
    void every_kind_of_step_reads_back_as_it_was_written() {
        Scenario scenario = read("{kind: partition}, {writes: 3}, {padding: 1MiB}, {load: paused}, {heal: partition},"
                + "{await: mine, logLine: 'a\\d', target: peers}, {wait: 5ms}, {kind: kill, target: peer, for: 1s},"
                + "{heal: all}");
        assertThat(ScenarioFile.parse("again", ScenarioText.full(scenario))).isEqualTo(scenario);
        assertThat(scenario.faultKinds()).containsExactlyInAnyOrder(FaultKind.PARTITION, FaultKind.KILL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kind: kill, wait: 1s}       | must have exactly one of kind, heal
            {kind: kill, within: 1s}     | within
            {kind: kill, target: n7}     | cannot name "n7"
            {kind: command}              | list it under faults
            {kind: kill}, {heal: pause}  | steps[1].heal names no fault
            {await: x, logLine: "("}     | not a regular expression
            {writes: 0}                  | must be from 1 to 100000
            {padding: 1GiB}              | must be from 1 to 256MiB
            {wait: 1h}                   | must be at most 300s
            """)
    void a_wrong_step_is_refused_with_its_place(String steps, String says) {
        assertThatThrownBy(() -> read(steps))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("episodes[0].steps[", says);
    }
}
