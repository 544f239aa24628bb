package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JUnit interrupts a test that takes too long, also while its cluster is being set up. */
class InterruptedCloseTest {
    @Test
    void an_interrupted_thread_closes_the_whole_cluster_and_stays_interrupted(@TempDir Path directory)
            throws IOException {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        var cluster = new ManagedCluster(new ClusterSpec(
                Stores.program("reference"),
                Catalogue.find("smoke"),
                directory,
                Optional.empty(),
                new SplittableRandom(1)));

        boolean interrupted;
        Thread.currentThread().interrupt();
        try {
            cluster.close();
        } finally {
            interrupted = Thread.interrupted();
        }

        assertThat(interrupted).isTrue();
        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive))
                .isSubsetOf(before);
    }
}
