package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.section.Abort;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a scenario states before it breaks anything. */
class ExperimentTest {
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    private static Scenario scenario(String more) {
        return ScenarioFile.parse("f.yaml", SMALL + more);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "hypothesis: 'writes go on: always'",
                "abort: {withoutSuccess: 20s}",
                "abort: {errors: 50%, for: 1.5s}",
                "abort: {withoutSuccess: 1m, errors: 100%}",
                "blastRadius: {nodes: 2}"
            })
    void what_it_states_is_written_as_it_is_read(String field) {
        Scenario scenario = scenario(field);

        assertThat(scenario.experiment()).isNotEqualTo(Experiment.NONE);
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
        assertThat(new Overrides(RunOptions.NONE).apply(scenario).experiment()).isEqualTo(scenario.experiment());
    }

    @Test
    void errors_are_counted_for_ten_seconds_unless_it_says_otherwise() {
        assertThat(scenario("abort: {errors: 50%}").experiment().abort())
                .isEqualTo(new Abort(Duration.ZERO, 50, Duration.ofSeconds(10)));
        assertThat(scenario("abort: {errors: 50%, withoutSuccess: 20s}")
                        .experiment()
                        .abort())
                .hasToString("withoutSuccess 20s, or errors 50% for 10s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "abort: {}                        ~ f.yaml line 3, column 1: abort.errors is missing; an abort condition is {withoutSuccess: 20s} or {errors: 50%, for: 10s}",
                "abort: {for: 10s}                ~ f.yaml line 3, column 1: abort.errors is missing; an abort condition is {withoutSuccess: 20s} or {errors: 50%, for: 10s}",
                "abort: {errors: 50}              ~ f.yaml line 3, column 9: abort.errors must be a percentage such as 50%, not \"50\"",
                "abort: {errors: 500%}            ~ f.yaml line 3, column 1: abort errors must be 1% to 100%, not 500%",
                "abort: {errors: 50%, for: 0s}    ~ f.yaml line 3, column 1: abort for must be positive",
                "abort: {outage: 20s}             ~ f.yaml line 3, column 9: abort.outage is not a field; there are withoutSuccess, errors, for",
                "blastRadius: {nodes: 0}          ~ f.yaml line 3, column 15: blastRadius.nodes must be positive, not 0",
                "blastRadius: {}                  ~ f.yaml line 3, column 1: blastRadius.nodes is missing",
                "blastRadius: 1                   ~ f.yaml line 3, column 1: blastRadius must be a mapping with nodes"
            })
    void a_mistake_is_found_before_anything_starts(String field, String complaint) {
        assertThatThrownBy(() -> scenario(field))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(complaint);
    }

    @Test
    void a_fault_that_alone_exceeds_the_blast_radius_is_found_before_anything_starts() {
        String faults = "faults: [{kind: kill, target: leader}, {kind: kill, target: [leader, \"n1,n2\"]}]\n";

        assertThat(Plannable.checked(scenario(faults + "blastRadius: {nodes: 2}"), "f.yaml")
                        .faults())
                .hasSize(2);
        assertThatThrownBy(() -> Plannable.checked(scenario(faults + "blastRadius: {nodes: 1}"), "f.yaml"))
                .hasMessage("f.yaml: faults[1].target may be 2 nodes at a time, and blastRadius allows 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "{kind: kill, at: 1s, for: 2s}, {kind: pause, at: 4s, for: 2s}                          ~ 1 ~ 3",
                "{kind: kill, at: 1s, for: 2s}, {kind: pause, at: 2s, for: 2s}                          ~ 2 ~ 5",
                "{kind: kill, at: 1s}, {kind: pause, at: 9s, for: 2s}                                   ~ 2 ~ 5",
                "{kind: kill, at: 1s, every: 3s, for: 1s}, {kind: pause, at: 1s, every: 4s, for: 1s}    ~ 1 ~ 3",
                "{kind: kill, afterOperations: 9}, {kind: pause, target: 'n1,n2', at: 1s, for: 1s}      ~ 3 ~ 7",
                "{kind: latency, target: all, for: 1s}, {kind: pause, at: 9s, for: 1s}                  ~ 3 ~ 7"
            })
    void the_plan_tells_how_much_is_broken_at_a_time_and_how_many_clients_send_there(
            String faults, int nodes, int clients) {
        Scenario scenario = scenario("concurrency: 7\nfaults: [" + faults + "]\n");

        assertThat(BlastRadius.of(scenario)).isEqualTo(new BlastRadius(nodes, 3, clients, 7, false));
        assertThat(BlastRadius.of(scenario("concurrency: 7\nblastRadius: {nodes: 1}\nfaults: [" + faults + "]\n")))
                .isEqualTo(new BlastRadius(1, 3, 3, 7, true));
    }
}
