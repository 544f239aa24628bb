package io.minos.scenarios.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.fault.definition.NodeHolds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class PolicyRestartsTest {
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger starts = new AtomicInteger();
    private final Processes worker = new Processes() {
        @Override
        public OptionalLong pid(String node) {
            return starts.get() == 0 ? OptionalLong.empty() : OptionalLong.of(1);
        }

        @Override
        public int kill(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void start(String node) {
            starts.incrementAndGet();
        }
    };
    private final NodeHolds holds = new NodeHolds(Capabilities.of(new Nodes() {
                @Override
                public List<String> nodes() {
                    return List.of("n1");
                }

                @Override
                public boolean answers(String node, Duration deadline) {
                    return true;
                }
            })
            .with(Processes.class, worker));
    private final PolicyRestarts restarts = new PolicyRestarts(worker, node -> {
        attempts.incrementAndGet();
        return holds.launchUnlessHeld(node, starts::incrementAndGet);
    });

    @Test
    void a_node_that_a_fault_has_down_starts_only_after_that_fault() throws IOException {
        NodeHolds.Hold fault = holds.of(List.of("n1"));
        fault.acquire();
        restarts.schedule("n1", Duration.ZERO);
        Awaitility.await().until(() -> attempts.get() > 1);
        assertThat(starts).hasValue(0);

        fault.release();

        Awaitility.await().until(() -> starts.get() == 1);
    }

    @Test
    void no_node_starts_after_the_end() {
        restarts.end();
        restarts.schedule("n1", Duration.ZERO);

        Awaitility.await().during(Duration.ofMillis(300)).until(() -> attempts.get() == 0);
    }
}
