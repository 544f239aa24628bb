package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            workloads: [{%s: register}]                                                 | kind    | Kind
            workloads: [{kind: set}], faults: [{kind: latency, parameters: {%s: 20ms}}] | latency | Latency
            workloads: [{kind: set}], aged: %s                                          | false   | 'no'
            workloads: [{kind: set}], aged: %s                                          | true    | "oN"
            """)
    void another_spelling_gives_the_same_scenario(String keys, String usual, String other) {
        assertThat(read(keys.formatted(other))).isEqualTo(read(keys.formatted(usual)));
    }

    private static Scenario read(String keys) {
        return ScenarioFile.parse("f.yaml", "{name: a, " + keys + "}");
    }
}
