package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** A test's client keeps its connections, as the clients of a run do. */
@Isolated
@Timeout(180)
class ClientConnectionsTest {
    /** Pools may still grow a little. */
    private static final int GROWTH_MAX = 20;

    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1);

    private static int descriptors() {
        return Objects.requireNonNull(new File("/proc/self/fd").list()).length;
    }

    private static int threads() {
        return ManagementFactory.getThreadMXBean().getThreadCount();
    }

    @Test
    void descriptors_and_threads_stay_level_and_no_call_uses_a_connection_from_before_a_restart(Nemesis nemesis) {
        cluster.client().put("key", "first");
        int descriptors = descriptors();
        int threads = threads();

        for (int call = 0; call < 1_000; call += 2) {
            cluster.client().put("key", "value " + call);
            assertThat(cluster.client("n1").get("key")).contains("value " + call);
        }

        assertThat(descriptors()).isLessThanOrEqualTo(descriptors + GROWTH_MAX);
        assertThat(threads()).isLessThanOrEqualTo(threads + GROWTH_MAX);
        nemesis.inject("kill", "n1").close();
        assertThat(cluster.client("n1").get("key")).contains("value 998");
    }
}
