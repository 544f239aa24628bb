package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.StoreProfile;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSpecTest {
    @TempDir
    private Path directory;

    private ManagedCluster cluster(String kind) throws IOException {
        return new ManagedCluster(new ClusterSpec(
                Stores.program("reference"),
                ScenarioFile.parse(
                        "s", "name: s\nworkloads: [{kind: set}]\nfaults: [{kind: " + kind + ", at: 1s, for: 1s}]"),
                directory,
                Optional.empty(),
                new SplittableRandom(1)));
    }

    @ParameterizedTest
    @CsvSource({"kill, true", "partition, false", "client-partition, false", "rolling-restart, false"})
    void clients_dial_the_nodes_themselves_only_if_no_fault_needs_the_proxies(String kind, boolean isDirect)
            throws IOException {
        try (ManagedCluster cluster = cluster(kind)) {
            assertThat(cluster.entrance("n1").equals(cluster.address("n1"))).isEqualTo(isDirect);
        }
    }

    @Test
    void the_run_and_its_judge_get_the_same_shorter_time_for_a_recovery() throws IOException {
        try (ManagedCluster cluster = cluster("kill")) {
            cluster.recoverWithin(Duration.ofSeconds(12));

            assertThat(cluster.recoveryBound()).hasSeconds(12);
            assertThat(StoreProfile.ofCopy(cluster.profile().orElseThrow())
                            .time()
                            .recovery())
                    .hasSeconds(12);
        }
    }
}
