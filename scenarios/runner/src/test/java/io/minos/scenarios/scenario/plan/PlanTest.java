package io.minos.scenarios.scenario.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.operation.WatchOptions;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.reports.Caveats;
import io.minos.scenarios.scenario.BlastRadius;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.etcd.api.ApiWorkload;
import io.minos.scenarios.scenario.etcd.api.AuthWorkload;
import io.minos.scenarios.scenario.etcd.maintenance.MaintenanceWorkload;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.etcd.EtcdBinary;
import io.minos.scenarios.store.etcd.EtcdKind;
import io.minos.scenarios.store.redis.RedisKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {

    private static final Offer REDIS = StoreOffer.declaredBy(new RedisKind()).and(Place.LOCAL);
    private static final Endpoints EXISTING = Endpoints.parse("http://a.invalid:1,http://b.invalid:1");

    private static Scenario scenario(String workloads, String faults) {
        return ScenarioFile.parse("f.yaml", "name: s\nworkloads: [" + workloads + "]\nfaults: [" + faults + "]\n");
    }

    private static Scenario withFaults(String faults) {
        return scenario("{kind: register}", faults);
    }

    @Test
    void a_cluster_that_has_everything_runs_the_scenario_as_it_is() {
        Scenario asked = Catalogue.scenario("operations");
        Plan plan = Plan.of(asked, StoreOffer.declaredBy(new EtcdKind()).and(Place.LOCAL));

        assertThat(plan.scenario()).isEqualTo(asked);
        assertThat(plan.differences()).isEmpty();
    }

    private static Scenario killing(String target, int nodes) {
        return ScenarioFile.parse(
                "f.yaml",
                "name: s\ncluster: {nodes: " + nodes + "}\nworkloads: [{kind: register}]\n"
                        + "faults: [{kind: kill, target: " + target + ", for: 1s}]\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "minority|4|1",
                "minority|5|2",
                "majority|1|1",
                "majority|2|2",
                "majority|4|3",
                "leader-and-follower|2|2",
                "[leader, majority]|5|3"
            })
    void a_group_counts_with_its_size_and_is_written_as_it_was_read(String target, int nodes, int hit) {
        Scenario planned = Plan.of(killing(target, nodes), Place.LOCAL).scenario();

        assertThat(BlastRadius.of(planned).nodes()).isEqualTo(hit);
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(planned))).isEqualTo(planned);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "minority|1|minority needs at least 3",
                "[leader, minority]|2|minority needs at least 3",
                "leader-and-follower|1|leader-and-follower needs at least 2"
            })
    void a_group_that_the_cluster_is_too_small_for_is_refused(String target, int nodes, String why) {
        assertThatThrownBy(() -> Plan.of(killing(target, nodes), Place.LOCAL))
                .hasMessage("s: kill cannot have its" + " target: " + why + " nodes, and the cluster has " + nodes
                        + "; add nodes, or choose another target");
    }

    @Test
    void without_a_leader_the_leader_and_a_follower_are_still_two_nodes() {
        assertThat(killing("leader-and-follower", 3).withoutLeader()).isEqualTo(killing("'n1,n2'", 3));
    }

    private static Plan avoiding(String version) {
        Offer etcd = new Offer() {
            @Override
            public Optional<KnownBugTriggers> knownBugs() {
                return Optional.of(new KnownBugTriggers("etcd", version));
            }
        };
        return Plan.of(
                ScenarioFile.parse(
                        "f.yaml",
                        "name: s\navoidKnownBugs: true\ncompactEvery: 1s\n"
                                + "workloads: [{kind: api}, {kind: watch, future: true}]\n"),
                Place.LOCAL.and(etcd));
    }

    @Test
    void the_workload_maintenance_leaves_the_members_to_the_faults_that_change_them() {
        Function<String, Plan> under = fault -> Plan.of(
                ScenarioFile.parse(
                        "f.yaml",
                        "name: s\nworkloads: [{kind: maintenance}]\n" + "faults: [{kind: " + fault
                                + ", target: follower, at: 1s, for: 1s}]\n"),
                Place.LOCAL);

        assertThat(under.apply("kill").scenario().workloads()).containsExactly(new MaintenanceWorkload());
        assertThat(under.apply("member-replace").scenario().workloads())
                .containsExactly(new MaintenanceWorkload(1, false, true));
        assertThat(under.apply("member-replace").differences())
                .containsExactly("The workload maintenance changes no members, since the faults may.");
    }

    @Test
    void diverging_transactions_are_held_back_from_a_single_member_only_if_the_run_has_faults() {
        Scenario quiet = ScenarioFile.parse("f.yaml", "name: s\ncluster: {nodes: 1}\nworkloads: [{kind: auth}]\n");
        Scenario killed = ScenarioFile.parse(
                "f.yaml",
                "name: s\ncluster: {nodes: 1}\nworkloads: [{kind: auth}]\nfaults: [{kind: kill, target: all, at: 1s, for: 1s}]\n");
        KnownBugTriggers old = new KnownBugTriggers("etcd", "3.6.14");

        assertThat(old.withoutCorruption(quiet)).isEqualTo(quiet);
        assertThat(old.withoutCorruption(killed).workloads(AuthWorkload.class))
                .noneMatch(AuthWorkload::rangesInWrites)
                .hasSize(1);
        assertThat(new KnownBugTriggers("etcd", "3.7.0").withoutCorruption(killed))
                .isEqualTo(killed);
    }

    @Test
    void only_the_triggers_of_the_bugs_that_the_version_has_are_avoided_and_each_is_named() {
        assertThat(avoiding("3.7.0").scenario()).isEqualTo(avoiding("3.7.0").asked());
        assertThat(avoiding("3.6.14").differences())
                .containsExactly("Skipped workloads: api.revisionsInWrites (triggers etcd issue 18667).");

        Plan old = avoiding("3.4.23");

        assertThat(old.skippedWorkloads()).containsOnlyKeys("api.revisionsInWrites", "watch.future", "compactEvery");
        assertThat(old.scenario().compactEvery()).isZero();
        assertThat(old.scenario().workloads(ApiWorkload.class))
                .noneMatch(ApiWorkload::revisionsInWrites)
                .hasSize(1);
        assertThat(old.scenario().workloads(WatchWorkload.class))
                .noneMatch(WatchWorkload::future)
                .hasSize(1);
    }

    @Test
    void a_store_with_plain_watches_gets_no_drawn_ones_and_an_existing_cluster_no_negative_revisions() {
        Scenario asked = scenario("{kind: register}, {kind: watch, perStream: 3, negative: true}", "");
        Plan plain = Plan.of(asked, new OperationsOffer(f -> !f.equals(WatchOptions.NAME)));

        assertThat(plain.scenario().workloads(WatchWorkload.class)).containsExactly(new WatchWorkload());
        assertThat(plain.limitsOfVerdict())
                .anyMatch(sentence -> sentence.startsWith("Only whole prefixes are watched"));
        assertThat(Plan.of(asked, EXISTING, false).scenario().workloads(WatchWorkload.class))
                .singleElement()
                .matches(watch -> watch.perStream() == 3 && !watch.negative());
    }

    @Test
    void what_the_store_lacks_is_skipped_by_name_and_recorded() {
        Plan plan = Plan.of(scenario("{kind: register}, {kind: watch}", "{kind: compact}, {kind: kill}"), REDIS);
        ObjectNode facts = JsonNodeFactory.instance.objectNode();
        plan.describeIn(facts);

        assertThat(plan.scenario().faultKinds()).containsExactly(FaultKind.KILL);
        assertThat(plan.scenario().workloads())
                .extracting(WorkloadDefinition::kind)
                .containsExactly("register");
        assertThat(facts.path("faultsLeftOut").asText()).isEqualTo("compact");
        LeftOut.describe(plan, plan.asked(), facts);
        assertThat(facts.path("partsLeftOut").asText()).startsWith("the workload watch needs watch");
        assertThat(facts.has("lowered")).isFalse();
        LeftOut.describe(plan, ScenarioFile.parse("f.yaml", "{name: f, workloads: [{kind: set}], rate: max}"), facts);
        assertThat(facts.path("lowered").asText()).endsWith("instead of max");
        assertThat(facts.path(Caveats.PLAN).asText())
                .isEqualTo(
                        "Skipped workloads: watch (needs watch, which the store does not support)."
                                + " Skipped faults: compact (needs etcd's maintenance API or an operator action, which the store does not have).");
    }

    @Test
    void watches_are_skipped_if_no_workload_has_keys_for_them() {
        Plan plan = Plan.of(
                ScenarioFile.parse("f.yaml", "name: s\nworkloads: [{kind: election}, {kind: watch}]"), new Offer() {});

        assertThat(plan.skippedWorkloads())
                .containsOnlyKeys("watch")
                .containsValue("needs a workload whose keys it can watch");
    }

    @Test
    void a_workload_that_the_promises_leave_unjudged_is_skipped_by_name_or_refused() {
        Offer withoutRevisions = new Offer() {
            @Override
            public List<String> notJudged() {
                return List.of("revision");
            }
        };
        String head = "name: s\npromises: {reads: eventual}\nworkloads: ";
        Scenario mixed = ScenarioFile.parse(
                "f.yaml",
                head + "[{kind: set}, {kind: lock}, {kind: lease}, {kind: bank}, {kind: long-fork}, {kind: watch}]");

        assertThat(Plan.of(mixed, withoutRevisions).skippedWorkloads()).containsOnlyKeys("bank", "long-fork", "watch");
        assertThatThrownBy(() -> Plan.of(ScenarioFile.parse("f.yaml", head + "[{kind: bank}]"), withoutRevisions))
                .hasMessageContaining(
                        "none of its workloads can run: bank (no check would apply to it: the store does not"
                                + " guarantee an isolation level that forbids lost updates)");
    }

    @Test
    void lists_and_counters_are_skipped_where_their_updates_may_be_lost() {
        String workloads = "\nworkloads: [{kind: set}, {kind: list-append}, {kind: counter}]";
        Offer everything = new Offer() {};

        assertThat(Plan.of(ScenarioFile.parse("f.yaml", "name: s\npromises: {reads: eventual}" + workloads), everything)
                        .skippedWorkloads())
                .containsOnlyKeys("list-append", "counter");
        assertThat(Plan.of(ScenarioFile.parse("f.yaml", "name: s" + workloads), everything)
                        .skippedWorkloads())
                .isEmpty();
    }

    @Test
    void what_the_user_can_supply_refuses_the_run_although_other_faults_are_left() {
        assertThatThrownBy(() -> Plan.of(withFaults("{kind: kill}, {kind: loss}"), REDIS))
                .hasMessage("s: faults[1].kind cannot be loss, which needs an address for each node:"
                        + " add --hosts namespaces");
    }

    @Test
    void the_machine_is_not_asked_for_a_fault_that_the_store_lacks() {
        Offer bareMachine = new Offer() {
            @Override
            public Optional<Lack> lacks(FaultKind kind) {
                return kind == FaultKind.KILL ? Optional.empty() : Lack.withRemedy("needs a tool");
            }
        };

        assertThat(Plan.of(withFaults("{kind: kill}, {kind: restore}"), REDIS.and(bareMachine))
                        .skippedFaults())
                .containsOnlyKeys("restore");
    }

    @Test
    void a_scenario_with_nothing_left_is_refused() {
        assertThatThrownBy(() -> Plan.of(withFaults("{kind: compact}"), REDIS))
                .hasMessageStartingWith("s: none of its faults can be injected: compact (needs etcd's maintenance");
        assertThatThrownBy(() -> Plan.of(scenario("{kind: lease}", ""), REDIS))
                .hasMessageStartingWith("s: none of its workloads can run: lease (needs ");
    }

    @Test
    void an_existing_cluster_is_also_tested_without_faults() {
        Plan plan = Plan.of(withFaults("{kind: kill}, {kind: partition}"), EXISTING, false);

        assertThat(plan.scenario().faults()).isEmpty();
        assertThat(plan.differences())
                .containsExactly("Skipped faults: kill (needs nodes that Minos has started);"
                        + " partition (needs the members' packet filters, which --hosts would reach)."
                        + " No fault is left, so the run cannot be VALID.");
    }

    @ParameterizedTest
    @CsvSource({"client-latency", "response-loss", "client-partition"})
    void an_existing_cluster_has_faults_of_its_clients_unless_a_url_needs_tls(String kind) {
        Scenario asked = withFaults("{kind: " + kind + "}");

        assertThat(Plan.of(asked, EXISTING, false).scenario().faults()).hasSize(1);
        assertThat(Plan.of(asked, Endpoints.parse("http://a.invalid:1,https://b.invalid:1"), false)
                        .differences())
                .singleElement()
                .asString()
                .startsWith("Skipped faults: " + kind + " (needs a proxy in front of");
    }

    @Test
    void without_a_leader_its_faults_hit_any_node_and_the_plan_says_so() {
        Offer leaderless = new Offer() {
            @Override
            public Optional<Lack> lacks(Capability capability) {
                return capability == Capability.LEADER ? Lack.byNature("needs a leader") : Optional.empty();
            }
        };
        Plan plan = Plan.of(withFaults("{kind: kill, target: leader}"), leaderless);

        assertThat(plan.scenario().faults()).extracting(FaultSpec::target).containsExactly(new Target.Any());
        assertThat(plan.differences()).singleElement().asString().contains("hit any node");
    }

    @Test
    void checks_without_a_basis_are_known_before_the_run() {
        String yaml = "name: s\nworkloads: [{kind: register}]\ncluster: {nodes: 1}\n";

        assertThat(Plan.of(ScenarioFile.parse("f.yaml", yaml), REDIS).limitsOfVerdict())
                .singleElement()
                .asString()
                .startsWith("Skipped checks: convergence (");
        assertThatThrownBy(() -> Plan.of(ScenarioFile.parse("f.yaml", yaml + "checks: [convergence]"), REDIS))
                .hasMessageStartingWith("s: none of its checks applies to this cluster: convergence (");
    }

    @Test
    void a_single_node_has_no_links_and_no_follower() {
        var etcd = new EtcdBinary(Path.of("/bin/true"));
        String yaml = "name: s\nworkloads: [{kind: register}]\ncluster: {nodes: 1}\nfaults: [{kind: partition}, ";

        assertThat(Plan.of(ScenarioFile.parse("f.yaml", yaml + "{kind: kill}]"), etcd, false)
                        .skippedFaults())
                .isEqualTo(Map.of("partition", "needs at least two nodes"));
        assertThatThrownBy(() ->
                        Plan.of(ScenarioFile.parse("f.yaml", yaml + "{kind: kill, target: follower}]"), etcd, false))
                .hasMessageContaining("one node has none");
    }

    @Test
    void a_store_is_not_upgraded_to_another_store() {
        Scenario upgrade = Upgrades.over(withFaults(""), List.of("redis:/bin/true"));

        assertThatThrownBy(() -> Plan.of(upgrade, new EtcdBinary(Path.of("/bin/true")), false))
                .hasMessageStartingWith("reference cannot be upgraded to redis:/bin/true, which is another store");
    }

    @Test
    void a_command_that_does_not_exist_is_refused(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("s.yaml"),
                "name: s\nworkloads: [{kind: register}]\ncluster: {start: ./node, adapter: ./adapter}\n");
        Scenario scenario = ScenarioFile.read(file);

        assertThatThrownBy(() -> Plan.of(
                        scenario, Stores.program(scenario.cluster().target().toString()), false))
                .hasMessageStartingWith("s: cluster.start runs ./node, which is not an executable file");
    }

    @Test
    void an_etcd_without_gofail_is_refused_for_failpoints() {
        Offer plain = StoreOffer.of(new EtcdBinary(Path.of("/bin/true")));
        String failpoint = "{kind: failpoint, parameters: {name: raftBeforeSave, term: panic}}";

        assertThatThrownBy(() -> Plan.of(withFaults(failpoint), plain))
                .hasMessageContaining("needs an etcd that was built with gofail");
    }

    @Test
    void a_command_for_the_hosts_of_an_existing_cluster_is_never_run_on_this_machine_instead() {
        Scenario asked = withFaults("{kind: command, inject: a, heal: b, parameters: {where: host}}");

        assertThatThrownBy(() -> Plan.of(asked, EXISTING, false)).hasMessageEndingWith("add --hosts");
        Scenario hosted = new Overrides(RunOptions.NONE.with(RunOption.HOSTS, "{n1: env, n2: env}")).apply(asked);
        assertThat(Plan.of(hosted, EXISTING, false).scenario().cluster().hosts())
                .isPresent();
    }

    @Test
    void what_minos_withholds_from_an_existing_cluster_is_not_blamed_on_the_store() {
        Scenario asked = new Overrides(RunOptions.NONE.with(RunOption.HOSTS, "{n1: env, n2: env}"))
                .apply(scenario(
                        "{kind: register}, {kind: api}, {kind: watch, perStream: 3, negative: true}",
                        "{kind: partition}"));

        Plan plan = Plan.of(asked, EXISTING, false);

        assertThat(plan.differences()).hasSize(2).allMatch(line -> line.contains("which Minos does not send"));
        assertThat(plan.scenario().workloads(WatchWorkload.class)).noneMatch(WatchWorkload::negative);
    }
}
