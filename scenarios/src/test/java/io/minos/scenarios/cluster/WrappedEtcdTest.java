package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.etcd.EtcdBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of etcd whose nodes are not the processes that were started. Skipped where there is no etcd. */
@Timeout(100)
class WrappedEtcdTest {
    @TempDir
    Path directory;

    @Test
    @Tag("programs")
    void a_cluster_behind_a_script_that_does_not_exec_forms_and_is_killed_started_again_and_stopped_whole()
            throws Exception {
        StoreRuns.assumeInstalled("etcd");
        Path wrapper = Files.writeString(directory.resolve("wrapper"), "#!/bin/sh\netcd \"$@\"\nexit $?\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        var plan = new ClusterSpec(
                new EtcdBinary(wrapper),
                new Scenario.Cluster(StoreTarget.parse("etcd"), 3, Map.of(), 192 << 20),
                directory.resolve("nodes"),
                Optional.empty(),
                new SplittableRandom(1),
                Set.of(),
                false);

        try (var cluster = new ManagedCluster(plan);
                var history =
                        HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            cluster.start(history, new ProcessIds());
            List<Long> processes = processes(cluster, "n1");
            assertThat(processes).hasSize(2);

            assertThat(cluster.capabilities().get(Processes.class).kill("n1")).isEqualTo(137);
            assertThat(processes).noneMatch(ProcFs::alive);
            cluster.capabilities().get(Processes.class).start("n1");

            processes = cluster.nodes().stream()
                    .flatMap(node -> processes(cluster, node).stream())
                    .toList();
            assertThat(processes).hasSize(6);
            cluster.stop();
            assertThat(processes).noneMatch(ProcFs::alive);
            for (String node : cluster.nodes()) {
                try (Stream<String> log = cluster.logs().get(node).get()) {
                    assertThat(log).as("ended in order").anyMatch(line -> line.contains("received terminated signal"));
                }
            }
        }
    }

    private static List<Long> processes(ManagedCluster cluster, String node) {
        try {
            return ProcessTable.now().tree(cluster.capabilities().pid(node).orElseThrow());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
