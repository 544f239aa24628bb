package io.minos.scenarios.store.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(240)
@Tag("programs")
class KubernetesTest {
    @TempDir
    Path directory;

    @Test
    void an_api_server_keeps_its_guarantees_while_its_store_is_cut_off_and_killed() throws IOException {
        StoreRuns.assumeInstalled("kube-apiserver");

        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: "kubernetes:reference", nodes: 1}
                workloads: [{kind: register}, {kind: set}, {kind: sessions}, {kind: watch}]
                duration: 10s
                faults: [{kind: partition, target: n1, at: 3s, for: 1s}, {kind: kill, target: b1, at: 6s, for: 500ms}]
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.VALID))
                .contains("linearizable-register", "set", "watch", "versions", "durability");
        assertThat(judgement.faults()).hasSize(2).allMatch(FaultRecord::effective);
    }

    @Test
    void a_backend_that_does_not_start_is_named_with_its_last_words() throws IOException {
        Path server = StoreRuns.printing(directory, "Kubernetes v1.34.3");
        Path store = StoreRuns.printing(directory, "cannot open the database");

        assertThat(StoreRuns.console(
                        directory,
                        255,
                        "workloads: [{kind: set}]\ncluster: {nodes: 1, target: \"kubernetes:" + server + "+reference:"
                                + store + "\"}"))
                .contains("b1 ended instead of serving", "cannot open the database");
    }

    private StoreProgram program() throws IOException {
        return Stores.program("kubernetes:" + StoreRuns.printing(directory, "Kubernetes v1.34.3") + "+reference");
    }

    private static Scenario scenario(int nodes, String fault) {
        return ScenarioFile.parse(
                "f.yaml",
                "name: s\ncluster: {nodes: " + nodes + "}\nworkloads: [{kind: set}]\nfaults: [" + fault + "]");
    }

    @Test
    void a_fault_can_name_only_the_backends_that_there_are() throws IOException {
        StoreProgram program = program();

        assertThat(Plan.of(scenario(2, "{kind: kill, target: b3}"), program, false)
                        .scenario()
                        .faults())
                .hasSize(1);
        assertThatThrownBy(() -> Plan.of(scenario(1, "{kind: kill, target: b3}"), program, false))
                .hasMessageEndingWith("a fault names b3, and the cluster has the backends b1");
        assertThatThrownBy(() -> Plan.of(scenario(3, "{kind: kill, target: b1}"), Stores.program("reference"), false))
                .hasMessageContaining("the cluster has no backends");
    }

    @Test
    void one_server_can_be_cut_off_and_its_clients_do_not_belong_to_the_leader() throws IOException {
        Plan plan =
                Plan.of(scenario(1, "{kind: partition}, {kind: client-partition, target: leader}"), program(), false);

        assertThat(plan.skippedFaults()).isEmpty();
        assertThat(plan.scenario().faults().get(1).target()).isInstanceOf(Target.Any.class);
    }

    @Test
    void a_server_listens_on_its_own_address_and_gets_neither_secrets_nor_flags_of_others() throws IOException {
        var own = new InetSocketAddress("127.0.0.1", 12345);
        var place = new NodePlace(
                "n1",
                Path.of("/data"),
                List.of(own),
                own,
                Map.of("n1", List.of(own), "b1", List.of(new InetSocketAddress("127.0.0.1", 23456))),
                OptionalLong.empty());
        StoreProgram program = program();

        assertThat(program.command(
                        place,
                        Map.of("bind-address", "0.0.0.0", "backend.snapshot-count", "7", "client.stale-reads", "true")))
                .contains("--bind-address=127.0.0.1", "--etcd-servers=http://127.0.0.1:23456")
                .noneMatch(word -> word.contains("snapshot-count")
                        || word.contains("stale-reads")
                        || word.contains(program.environment(place, Map.of()).get("MINOS_TOKEN")));
    }

    @ParameterizedTest
    @CsvSource({"409, true", "429, true", "500, false", "504, false", "0, false"})
    void a_write_has_failed_only_if_the_server_says_that_it_did_nothing(int status, boolean definite) {
        assertThat(ApiServer.error(new KubernetesClientException("failure", status, null), true)
                        .definite())
                .isEqualTo(definite);
    }

    @ParameterizedTest
    @CsvSource({"410, continue-expired", "500, status-500"})
    void an_expired_continue_token_is_not_the_error_of_a_compacted_revision(int status, String name) {
        var failure = new KubernetesClientException("failure", status, null);

        assertThat(ConfigMapStore.ofLaterPage(ApiServer.error(failure, false)).name())
                .isEqualTo(name);
    }
}
