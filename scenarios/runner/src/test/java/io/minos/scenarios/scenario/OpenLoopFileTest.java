package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.RetryPolicy;
import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenLoopFileTest {
    private static Scenario read(String fields) {
        String yaml = "name: a\nworkloads: [{kind: register}]\n"
                + fields.replace("OPEN", "arrivals: open-loop; concurrency: 9").replace("; ", "\n");
        return ScenarioValidator.checked(ScenarioFile.parse("f.yaml", yaml), "f.yaml");
    }

    @Test
    void arrivals_retries_and_a_surge_are_written_as_they_were_read() {
        Scenario scenario = read("arrivals: open-loop; concurrency: 2000; faults: [{kind: surge, at: 1s, for: 1s}]; "
                + "retry: {attempts: 4, backoff: 50ms, maxBackoff: 2s, budget: 10%}");

        assertThat(scenario.retry())
                .isEqualTo(new RetryPolicy(4, Duration.ofMillis(50), Duration.ofSeconds(2), OptionalInt.of(10)));
        assertThat(scenario.faults().get(0).target()).isEqualTo(new Target.All());
        assertThat(ScenarioFile.parse("g.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @Test
    void a_closed_loop_is_written_without_the_new_fields() {
        assertThat(ScenarioText.full(read("arrivals: closed-loop"))).doesNotContain("arrivals", "retry");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        arrivals: open                                 | allowed are closed-loop, open-loop
        arrivals: open-loop                            | open-loop needs concurrency
        OPEN; rate: max                                | needs a number as its rate
        arrivals: open-loop; concurrency: 5001         | concurrency must be 1 to 5000
        concurrency: 201                               | concurrency must be 1 to 200
        arrivals: open-loop; concurrency: 201; cluster: {start: kv, adapter: kva} | concurrency must be 1 to 200
        retry: {attempts: 2}                           | retry needs arrivals: open-loop
        OPEN; retry: 3                                 | retry must be a mapping with attempts
        OPEN; retry: {attempts: 0}                     | attempts must be 1 to 100, not 0
        OPEN; retry: {backoff: 11s}                    | backoff must lie between 0s and maxBackoff, which is 10000ms
        OPEN; retry: {budget: 0.1}                     | retry.budget must be a share from 1% to 1000%
        faults: [{kind: surge, at: 1s}]                | faults[0] is a surge, which needs arrivals: open-loop
        OPEN; faults: [{kind: surge, parameters: {factor: 1}}] | factor must be a whole number from 2 to 1000
        """)
    void a_mistake_gets_one_line(String fields, String complaint) {
        assertThatThrownBy(() -> read(fields))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint)
                .hasMessageNotContaining("\n");
    }
}
