package io.minos.nemesis.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.testkit.PaperCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class QuotaFullTest {
    private static final String FULL = "no-space (etcdserver: mvcc: database space exceeded)";

    private final PaperCluster cluster = new PaperCluster();
    private final List<Evidence> seen = new ArrayList<>();

    private boolean isProved() throws IOException {
        new QuotaFull(cluster.capabilities(), List.of("n1"), 64 << 20, Optional.empty()).inject(seen::add);
        return Evidence.prove(seen);
    }

    private QuotaFull injectedWithAlarm() throws IOException {
        cluster.refusals.add(FULL);
        cluster.alarms = Set.of("n1");
        var fault = new QuotaFull(cluster.capabilities(), List.of("n1"), 64 << 20, Optional.empty());
        fault.inject(seen::add);
        return fault;
    }

    @Test
    void a_put_that_fails_for_another_reason_says_nothing_of_the_quota() throws IOException {
        cluster.refusals.addAll(List.of("timeout", "no-leader", "timeout", FULL));
        cluster.alarms = Set.of("n1");

        assertThat(isProved()).as(seen.toString()).isTrue();
    }

    @Test
    void a_store_that_takes_every_put_is_not_full() throws IOException {
        assertThat(isProved()).isFalse();
    }

    @Test
    void a_node_that_answers_nothing_is_not_full() throws IOException {
        cluster.refusals.addAll(Collections.nCopies(100, "timeout"));

        assertThat(isProved()).isFalse();
        assertThat(cluster.refusals).as("given up").hasSize(80);
    }

    @Test
    void a_refusal_without_the_alarm_is_no_proof() throws IOException {
        cluster.refusals.add(FULL);
        Thread.currentThread().interrupt(); // nobody has to wait

        assertThat(isProved()).isFalse();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(seen).last().extracting(Evidence::what).isEqualTo("alarm");
    }

    @Test
    void a_member_that_raises_the_alarm_again_at_its_next_write_is_not_healed() throws IOException {
        QuotaFull fault = injectedWithAlarm();
        cluster.alarms = Set.of();
        cluster.overQuota = Set.of("n3");

        assertThatThrownBy(() -> fault.heal(seen::add)).hasMessageStartingWith("NOSPACE comes back");
    }

    @Test
    void an_alarm_that_always_comes_back_is_not_healed() throws IOException {
        QuotaFull fault = injectedWithAlarm();

        assertThatThrownBy(() -> fault.heal(seen::add)).hasMessageStartingWith("NOSPACE comes back");
    }
}
