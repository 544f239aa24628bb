package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttachedTest {
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";
    private static final Scenario THEIRS = ScenarioFile.parse("f.yaml", """
            name: theirs
            cluster: {attach: 'a:1,b:1'}
            workloads: [{kind: set}]
            faults: [{kind: kill}, {kind: loss}]
            """);

    private static Scenario on(String hosts) {
        return new Overrides(RunOptions.NONE.with(RunOption.HOSTS, hosts)).apply(THEIRS);
    }

    private static Plan attached(Scenario scenario) {
        ScenarioValidator.checked(scenario, "f.yaml");
        return Plan.of(scenario, scenario.cluster().target().endpoints().orElseThrow(), false);
    }

    @Test
    void faults_of_the_network_are_left_out_unless_the_hosts_are_named() {
        assertThat(attached(THEIRS).skippedFaults().keySet()).containsExactly("kill", "loss");
        assertThat(attached(on("{n1: ssh a, n2: ssh b}")).skippedFaults().keySet())
                .containsExactly("kill");
    }

    @Test
    void hosts_are_left_alone_if_no_fault_needs_them() {
        assertThat(attached(on("{n1: ssh a, n2: ssh b}").withFaults(List.of()))
                        .scenario()
                        .cluster()
                        .hosts())
                .isEmpty();
    }

    @Test
    void hosts_are_written_down_with_the_urls() {
        Scenario scenario = on("{n1: ssh a, n2: ssh b}");

        assertThat(ScenarioFile.parse("again.yaml", ScenarioText.full(scenario)))
                .isEqualTo(scenario);
    }

    @ParameterizedTest
    @ValueSource(strings = {"namespaces", "{n1: ssh a}"})
    void hosts_that_are_not_one_for_each_member_are_refused(String hosts) {
        assertThatThrownBy(() -> attached(on(hosts)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("theirs: hosts must lead to each of the 2 members");
    }

    @Test
    void on_a_cluster_that_runs_already_only_commands_break_anything_and_nothing_is_compacted() {
        String yaml = SMALL
                + "cluster: {attach: [10.0.0.1:2379, 'https://etcd-2:2379/']}\ncompactEvery: 5s\nfaults: [{kind: kill}, {kind: command, inject: a, heal: b}, {kind: kill, at: 3s}]\n";
        Scenario scenario = ScenarioFile.parse("f.yaml", yaml);
        Plan attached = attached(scenario);

        assertThat(scenario.cluster().nodes()).isEqualTo(2);
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
        assertThat(scenario.cluster().target().endpoints().orElseThrow())
                .hasToString("http://10.0.0.1:2379,https://etcd-2:2379");
        assertThat(attached.skippedFaults().keySet()).containsExactly("kill");
        assertThat(attached.scenario().faults()).extracting(FaultSpec::kind).containsExactly(FaultKind.COMMAND);
        assertThat(attached.scenario().compactEvery()).isZero();
        assertThat(ScenarioFile.parse("f.yaml", SMALL).cluster().target().endpoints())
                .isEmpty();
        assertThatThrownBy(() -> attached(ScenarioFile.parse("f.yaml", yaml.replace("heal: b", "heal: 'kill {pid}'"))))
                .hasMessage(
                        "small: a command cannot have {pid} here, since Minos does not start the nodes; {node}, {host} and {port} are known");
    }
}
