package io.minos.scenarios.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecoveryProbeTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final MemoryCluster cluster = new MemoryCluster();
    private final Set<String> refusing = new HashSet<>();
    private final Set<String> silent = new HashSet<>();
    private final List<String> written = new ArrayList<>();
    private final RecoveryProbe probe = new RecoveryProbe(this::write);

    @Test
    void a_node_that_fails_while_another_recovers_keeps_the_cluster_from_counting_as_recovered() {
        refusing.add("n3");
        assertThat(probe.pollRound(NODES)).isFalse();

        refusing.clear();
        refusing.add("n1");
        assertThat(probe.pollRound(NODES)).isFalse();

        refusing.clear();
        assertThat(probe.pollRound(NODES)).isTrue();
    }

    @Test
    void no_round_begins_while_a_write_is_outstanding() {
        silent.add("n2");

        assertThat(probe.pollRound(NODES)).isFalse();
        assertThat(probe.pollRound(NODES)).isFalse();
        assertThat(written).isEqualTo(NODES);
    }

    @Test
    void one_recovery_does_not_count_for_the_next_fault() {
        assertThat(probe.pollRound(NODES)).isTrue();

        refusing.add("n2");
        assertThat(probe.pollRound(NODES)).isFalse();
    }

    private CompletableFuture<Outcome<Answer>> write(String node) {
        written.add(node);
        if (silent.contains(node)) {
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(refusing.contains(node)
                ? Outcome.of(new CallError("no-leader", true, ""))
                : cluster.connect(node, Duration.ofSeconds(10)).perform(new Operation.Write(node, "v")).join());
    }
}
