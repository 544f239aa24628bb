package io.minos.scenarios.run.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecoveryProbeTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Set<String> refusing = new HashSet<>();
    private final Set<String> silent = new HashSet<>();
    private final List<String> probed = new ArrayList<>();
    private final RecoveryProbe probe = new RecoveryProbe(this::serves);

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
    void no_round_begins_while_a_probe_is_outstanding() {
        silent.add("n2");

        assertThat(probe.pollRound(NODES)).isFalse();
        assertThat(probe.pollRound(NODES)).isFalse();
        assertThat(probed).isEqualTo(NODES);
    }

    @Test
    void one_recovery_does_not_count_for_the_next_fault() {
        assertThat(probe.pollRound(NODES)).isTrue();

        refusing.add("n2");
        assertThat(probe.pollRound(NODES)).isFalse();
    }

    private CompletableFuture<Boolean> serves(String node) {
        probed.add(node);
        return silent.contains(node)
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(!refusing.contains(node));
    }
}
