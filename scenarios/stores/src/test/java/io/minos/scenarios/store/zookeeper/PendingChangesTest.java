package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Kv;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingChangesTest {
    private final PendingChanges changes = new PendingChanges();

    @Test
    void a_value_waits_for_one_more_read_although_a_new_key_changes_during_each() {
        changes.notified("k1");
        assertThat(read(kv("k1", 1), "k2")).isEmpty();
        assertThat(read(kv("k2", 2), "k3")).containsExactly(kv("k1", 1));
        assertThat(read(kv("k3", 3), "k4")).containsExactly(kv("k2", 2));
        assertThat(read(kv("k4", 4))).containsExactly(kv("k3", 3), kv("k4", 4));
        assertThat(changes.beginRead()).isEmpty();
    }

    @Test
    void values_come_once_and_in_order_and_those_of_a_transaction_together() {
        changes.notified("a");
        assertThat(read(kv("a", 3), "b", "a", "c")).isEmpty();
        assertThat(changes.beginRead()).containsExactly("a", "b", "c");
        changes.notified("d");
        assertThat(changes.endRead(List.of(kv("a", 3), kv("b", 2), kv("c", 3))))
                .containsExactly(kv("b", 2), kv("a", 3), kv("c", 3));
    }

    @Test
    void a_change_whose_notification_came_too_late_is_passed_on_for_the_checker_to_see() {
        changes.notified("a");
        assertThat(read(kv("a", 3))).containsExactly(kv("a", 3));
        changes.notified("b");
        assertThat(read(kv("b", 2))).containsExactly(kv("b", 2));
    }

    private List<Kv> read(Kv found, String... notifiedMeanwhile) {
        assertThat(changes.beginRead()).containsExactly(found.key());
        List.of(notifiedMeanwhile).forEach(changes::notified);
        return changes.endRead(List.of(found));
    }

    private static Kv kv(String key, long revision) {
        return new Kv(key, "v", revision, revision, 1, 0);
    }
}
