package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.etcd.api.ApiWorkload;
import io.minos.scenarios.shrink.Observation.Injection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShrinkCandidatesTest {
    private static final Observation NOTHING =
            new Observation(List.of(), Optional.empty(), Set.of(), List.of(), OptionalInt.empty(), Optional.empty());

    private static Scenario scenario(String rest) {
        return ScenarioFile.parse("test.yaml", "name: test\nworkloads: [{kind: register}]\n" + rest);
    }

    private static List<Scenario> smaller(String rest) {
        return ShrinkCandidates.of(scenario(rest), NOTHING, GuaranteeBounds.optionalFlags(scenario(rest))).stream()
                .map(Variant::scenario)
                .toList();
    }

    private static List<Integer> nodesUnder(String rest) {
        return smaller(rest).stream()
                .filter(each -> !each.faults().isEmpty())
                .map(each -> each.cluster().nodes())
                .distinct()
                .sorted()
                .toList();
    }

    private static Injection injection(FaultKind kind, String node, long atMillis, long endMillis) {
        return new Injection(
                kind,
                List.of(node),
                Map.of(),
                Duration.ofMillis(atMillis),
                Duration.ofMillis(endMillis),
                Optional.of("n1"));
    }

    @Test
    void episodes_are_dropped_whole() {
        Scenario run = ScenarioFile.parse("s", """
                name: s
                workloads: [{kind: register}]
                episodes:
                  - {name: a, steps: [{kind: pause}]}
                  - {name: b, steps: [{kind: partition}, {await: just-elected}, {kind: kill}]}
                  - {name: c, steps: [{kind: kill}]}
                """);
        var observed =
                new Observation(List.of(), Optional.empty(), Set.of(), List.of(), OptionalInt.of(2), Optional.empty());
        assertThat(ShrinkCandidates.of(run, observed, List.of()))
                .map(candidate -> candidate.scenario().episodes())
                .contains(run.episodes().subList(0, 2))
                .allMatch(run.episodes()::containsAll);
    }

    @Test
    void fewer_nodes_never_turn_lost_files_of_a_minority_into_those_of_a_majority() {
        assertThat(nodesUnder("cluster: {nodes: 5}\nfaults: [{kind: wipe, at: 3s, for: 2s}]"))
                .containsExactly(3, 5);
        assertThat(nodesUnder("cluster: {nodes: 5}\nfaults: [{kind: wipe, target: 'n1,n2', at: 3s, for: 2s}]"))
                .containsExactly(5);
        assertThat(nodesUnder("faults: [{kind: io-point, at: 3s, for: 2s, parameters: {action: torn-write}}]"))
                .containsExactly(3);
        assertThat(nodesUnder("faults: [{kind: kill, target: follower, at: 3s, for: 2s}]"))
                .containsExactly(1, 3);
    }

    @Test
    void a_limit_on_outages_keeps_a_majority_and_the_settings() {
        String limited = "cluster: {flags: {election-timeout: 200}}\nlimits: {withoutSuccess: 1s}\n"
                + "faults: [{kind: pause, at: 3s, for: 2s}]";
        assertThat(nodesUnder(limited)).containsExactly(3);
        assertThat(smaller(limited)).allMatch(each -> !each.cluster().flags().isEmpty());
    }

    @Test
    void a_setting_on_which_a_guarantee_may_rest_stays() {
        assertThat(smaller("cluster: {target: redis, flags: {min-replicas-to-write: 1}}"))
                .isNotEmpty()
                .allMatch(each -> each.cluster().flags().containsKey("min-replicas-to-write"));
        assertThat(smaller("cluster: {target: etcd, flags: {snapshot-count: 5}}"))
                .anyMatch(each -> each.cluster().flags().isEmpty());
    }

    @Test
    void plainer_workloads_turn_no_switch_on() {
        var avoiding = new ApiWorkload(7, 3, true, false, false);
        assertThat(PlainWorkloads.variants(avoiding).map(ApiWorkload.class::cast))
                .anyMatch(plain -> !plain.largeValues())
                .noneMatch(plain -> plain.revisionsInWrites() || plain.putAndDelete());
    }

    @Test
    void repeated_faults_become_those_that_happened_with_their_targets_and_without_new_overlaps() {
        Scenario scenario = scenario("faults: [{kind: kill, target: random, at: 1s, every: 2s, for: 2s}]");
        List<Injection> happened =
                List.of(injection(FaultKind.KILL, "n1", 1_060, 3_010), injection(FaultKind.KILL, "n3", 3_020, 5_020));
        assertThat(ScenarioText.faults(ObservedFaults.of(scenario, happened))).isEqualTo("""
                faults:
                  - {kind: kill, target: leader, at: 1.1s, for: 2s}
                  - {kind: kill, target: follower, at: 3.2s, for: 2s}
                """);
    }

    @Test
    void closing_gaps_keeps_overlaps_and_triggers() {
        Scenario scenario = scenario("""
                faults:
                  - {kind: partition, target: leader, at: 10s, for: 4s}
                  - {kind: kill, target: leader, at: 11s, when: {leaderElected: 200ms}, for: 1s}
                  - {kind: pause, target: leader, at: 25s, for: 1s}
                """);
        List<FaultSpec> moved = ObservedFaults.withGapsOf(Duration.ofSeconds(2), scenario.faults());
        assertThat(moved)
                .extracting(fault -> fault.trigger().first().toSeconds())
                .containsExactly(2L, 3L, 8L);
        assertThat(moved.get(1).trigger().moment()).isPresent();
    }

    @Test
    void every_built_in_scenario_reads_back_equal_without_its_defaults() {
        for (String name : Catalogue.names()) {
            Scenario scenario = Catalogue.scenario(name);
            assertThat(ScenarioFile.parse(name, ScenarioCopy.text(scenario))).isEqualTo(scenario);
        }
    }
}
