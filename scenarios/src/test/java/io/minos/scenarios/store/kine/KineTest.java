package io.minos.scenarios.store.kine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.etcd.kubernetes.KubernetesWorkload;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("programs")
class KineTest {
    private static final StoreProgram KINE = new KineProgram(
            Path.of("/opt/kine"),
            new ApiSupport(
                    List.of(F.READ, F.WRITE, F.WATCH, ApiCall.RANGE, ApiCall.TXN),
                    List.of(F.TXN, ApiSupport.SERIALIZABLE_READS),
                    List.of(OmittedFields.VERSION)));
    private static final Scenario THREE_NODES = ScenarioFile.parse(
            "f.yaml",
            "name: s\nworkloads: [{kind: txn}, {kind: kubernetes}]\nfaults: [{kind: kill, target: follower}]\n");

    @Test
    void the_plan_has_one_node_and_names_what_the_store_lacks() {
        Plan plan = Plan.of(THREE_NODES, KINE, false);

        assertThat(plan.scenario().cluster().nodes()).isEqualTo(1);
        assertThat(plan.scenario().workloads())
                .extracting(WorkloadDefinition::kind)
                .containsExactly("kubernetes");
        assertThat(plan.skippedChecks())
                .containsKeys("convergence", "serializable-reads")
                .doesNotContainKeys("api", "watch");
        assertThat(plan.differences())
                .startsWith(
                        "The store supports only a part of etcd's API: it refuses txn, serializable reads,"
                                + " and its responses omit version.",
                        "The store forms no cluster, so it runs on one node and not on 3.",
                        "Skipped workloads: txn (needs txn, which the store does not support).");
    }

    @Test
    void a_cluster_of_several_kines_is_refused() {
        assertThatThrownBy(() -> Plan.offer("s", THREE_NODES.cluster(), KINE, false))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("kine forms no cluster");
    }

    @Test
    void kine_listens_only_where_its_clients_come_and_takes_no_flag_from_the_environment() {
        NodePlace place = new NodePlace(
                "n1",
                Path.of("/data"),
                List.of(),
                new InetSocketAddress("127.0.0.1", 12345),
                Map.of(),
                OptionalLong.empty());

        assertThat(KINE.command(place, Map.of("listen-address", "elsewhere")))
                .endsWith("/data", "/opt/kine", "--listen-address=127.0.0.1:12345", "--metrics-bind-address=0");
        assertThat(KINE.withheld(Set.of("KINE_ENDPOINT", "PATH"))).containsExactly("KINE_ENDPOINT");
    }

    @Test
    void a_kine_that_does_not_start_is_refused_with_the_last_line_of_its_log(@TempDir Path directory)
            throws IOException {
        Path script =
                Files.writeString(directory.resolve("kine"), "#!/bin/sh\necho starting\necho no sqlite\nexit 3\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

        assertThatThrownBy(() -> Stores.program("kine:" + script))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot probe " + script
                        + ": it ended with status 3 (no sqlite); name a kine that was built with SQLite");
    }

    @Test
    void a_real_kine_has_what_kubernetes_needs_and_no_general_transactions() throws IOException {
        assumeTrue(
                Executables.missing("kine", List.of("kine"), Path.of(".")).isEmpty(), "there is no kine on the PATH");
        StoreProgram kine = Stores.program("kine");

        assertThat(new KubernetesWorkload().missing(kine::answers)).isEmpty();
        assertThat(kine.support().refused()).contains(F.TXN, F.LEASE_REVOKE, ApiSupport.SERIALIZABLE_READS);
        assertThat(kine.support().omittedFields()).contains(OmittedFields.VERSION);
    }
}
