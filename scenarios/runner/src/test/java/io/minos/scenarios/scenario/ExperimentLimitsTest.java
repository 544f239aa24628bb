package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.measure.service.ServiceLimit;
import io.minos.checker.measure.service.ServiceLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentLimitsTest {
    private static final String CALM = "name: small\nworkloads: [{kind: register}]\nrate: 100\n";
    private static final String FAULTY = CALM + "faults: [{kind: kill, at: 5s, for: 1s}]\n";

    @Test
    void a_latency_is_spelt_like_every_other_duration() {
        Scenario scenario = ScenarioFile.parse("f.yaml", FAULTY + "limits: {p50: 200 ms, p90: 1s500ms, p99: 1m30s}");

        assertThat(scenario.experiment().serviceLimits().during())
                .extracting(ServiceLimit::value)
                .containsExactly(2e8, 1.5e9, 9e10);
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @Test
    void limits_are_read_and_survive_in_a_stored_scenario() {
        Scenario scenario = ScenarioFile.parse(
                "f.yaml",
                FAULTY
                        + "limits: {writesAgain: 5s, errors: 2.5 %, p99: 1.5s, throughput: 50/s, after: {within: 3s, p50: 2x, throughput: 80%}}");

        ServiceLimits limits = scenario.experiment().serviceLimits();
        assertThat(limits.during()).extracting(ServiceLimit::value).containsExactly(0.025, 1.5e9, 50.0);
        assertThat(limits.during()).noneMatch(ServiceLimit::relative);
        assertThat(limits.after())
                .allMatch(ServiceLimit::relative)
                .extracting(ServiceLimit::value)
                .containsExactly(2.0, 0.8);
        assertThat(limits.within()).isEqualTo(Duration.ofSeconds(3));
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {errors: 5}                  | limits.errors must be a share of the requests below 100%
            {errors: 100%}               | limits.errors must be a share
            {p99: 50%}                   | limits.p99 must be a duration such as 200ms
            {errors: 1m}                 | limits.errors must be a share
            {p99: 0ms}                   | limits.p99 must be a duration
            {throughput: 2s}             | limits.throughput must be a rate such as 100/s
            {throughput: 101/s}          | limits.throughput is 101/s, and the clients send only 100 requests a second
            {after: {throughput: 2x}}    | limits.after.throughput is 2x, and the clients send only
            {after: {p99: , errors: 5%}} | limits.after.p99 has no value
            {writesAgain: , errors: 5%}  | limits.writesAgain has no value
            {after: {within: 1m, p50: 2x}} | limits.after.within leaves no load to judge
            {window: 0s}                 | limits.window must be at least 1ms
            {reads: {throughput: 101/s}} | limits.reads.throughput is 101/s
            {after: {within: 3s}}        | limits.after must bound something
            {after: {writesAgain: 3s}}   | limits.after.writesAgain is not a field
            """)
    void a_limit_that_cannot_be_meant_is_refused_in_one_line(String limits, String message) {
        assertThatThrownBy(() -> checked(FAULTY + "limits: " + limits))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }

    @Test
    void limits_after_the_last_heal_need_a_fault() {
        assertThatThrownBy(() -> checked(CALM + "limits: {after: {errors: 1%}}"))
                .hasMessage("f.yaml: limits.after applies after a heal, and the scenario has no fault");
    }

    @Test
    void kinds_windows_and_the_nodes_of_clients_reach_the_judge_and_a_stored_scenario() {
        Scenario scenario = checked(FAULTY
                + "clientNodes: [n2]\nlimits: {window: 5s, p99: 1s, reads: {p99: 9ms}, after: {writes: {errors: 1%}}}");
        var run = JsonNodeFactory.instance.objectNode();
        scenario.tellJudge(run);

        assertThat(run.path(ServiceLimits.FIELD).toString().replace("\"", ""))
                .isEqualTo("{during:{p99:1s,reads:{p99:9ms}},after:{writes:{errors:1%}},windowMillis:5000}");
        assertThat(scenario.withClients(List.of("n1", "n2", "n3"))).containsExactly("n2");
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
        assertThatThrownBy(() -> checked(CALM + "clientNodes: [n4]"))
                .hasMessage("f.yaml: clientNodes cannot name \"n4\"; allowed are n1, n2, n3");
    }

    @ParameterizedTest
    @CsvSource({"n3, 0", "n1, 3", "leader, 3"})
    void a_fault_on_a_node_without_clients_is_announced_to_hit_none(String target, int clients) {
        Scenario scenario =
                checked(CALM + "clientNodes: [n1, n2]\nfaults: [{kind: pause, at: 1s, target: " + target + "}]");

        assertThat(BlastRadius.of(scenario).clients()).isEqualTo(clients);
    }

    private static Scenario checked(String yaml) {
        return ScenarioValidator.checked(ScenarioFile.parse("f.yaml", yaml), "f.yaml");
    }
}
