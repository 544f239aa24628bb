package io.minos.scenarios.scenario.plan;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetNeedsTest {
    private static void require(int nodes, int backends, String yaml) {
        new TargetNeeds(nodes, backends, true)
                .require(ScenarioFile.parse(
                        "f.yaml", "name: s\nworkloads: [{kind: register}]\ncluster: {nodes: " + nodes + "}\n" + yaml));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | faults: [{kind: response-loss, target: b1}]                          | b1, which is a backend
            1 | 1 | faults: [{kind: client-reset, target: [n1, b1], optional: true}]     | b1, which is a backend
            2 | 3 | faults: [{kind: client-latency, target: [leader, n1]}]               | the leader, which is a
            1 | 1 | storm: {kinds: [{kind: client-partition, target: b1}]}               | b1, which is a backend
            1 | 1 | episodes: [{name: e, node: b1, steps: [{kind: client-partition}]}]   | b1, which is a backend
            1 | 1 | faults: [{kind: power-cut, target: "n1,b1"}]                         | n1, which keeps no data
            1 | 1 | episodes: [{name: e, node: n1, steps: [{kind: disk-full}]}]          | n1, which keeps no data
            1 | 1 | faults: [{kind: wipe, target: [follower, leader]}]                   | only b1 keeps data
            3 | 0 | faults: [{kind: partition-one-way, target: all}]                     | no other side
            2 | 0 | faults: [{kind: partition-one-way, target: majority}]                | no other side
            2 | 0 | faults: [{kind: partition-one-way, target: "n1,n2"}]                 | no other side
            1 | 0 | faults: [{kind: kill, target: [leader, follower]}]                   | one node has none
            1 | 0 | episodes: [{name: e, node: follower, steps: [{kind: kill}]}]         | one node has none
            1 | 1 | episodes: [{name: e, node: b2, steps: [{wait: 1s}]}]                 | has the backends b1
            """)
    void a_fault_that_cannot_reach_its_target_is_refused(int nodes, int backends, String yaml, String why) {
        assertThatThrownBy(() -> require(nodes, backends, yaml))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(why);
    }

    @Test
    void a_store_that_forms_no_cluster_has_none_of_the_other_nodes_of_its_scenario() {
        Scenario ofThree = ScenarioFile.parse(
                "f.yaml", "name: s\nworkloads: [{kind: register}]\nfaults: [{kind: kill, target: n2}]");

        assertThatThrownBy(() -> new TargetNeeds(1, 0, false).require(ofThree))
                .hasMessage("s: a fault names n2, and this store runs only on n1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | faults: [{kind: response-loss, target: n1}, {kind: client-partition, target: all}]
            1 | 1 | faults: [{kind: power-cut, target: b1}, {kind: kill, target: follower}]
            1 | 3 | faults: [{kind: wipe, target: [follower, leader]}]
            1 | 1 | faults: [{kind: partition-one-way, target: n1}]
            3 | 0 | faults: [{kind: partition, target: all}, {kind: partition-one-way, target: majority}]
            1 | 0 | storm: {kinds: [{kind: kill, target: [leader, follower]}]}
            1 | 1 | episodes: [{name: e, node: leader, steps: [{kind: power-cut}]}]
            """)
    void a_fault_that_can_reach_it_is_accepted(int nodes, int backends, String yaml) {
        assertThatCode(() -> require(nodes, backends, yaml)).doesNotThrowAnyException();
    }
}
