package io.minos.checker.rule.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Check;
import io.minos.checker.check.Script;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LeaseAction.TimeToLive;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LeaseQueriesTest {
    private static final Check LEASE = new LeaseCheck();

    /** Lease 7 has one key, and was granted for 10 s a little more than 3 s ago. */
    private static Script granted() {
        return new Script()
                .write(2)
                .grant(7, 2)
                .ok(new LeaseAction.Put(7, "l/a", "v"), 3)
                .pass(3);
    }

    private static List<String> queried(Script script, long ttl, long granted, String... keys) {
        return script.ok(2, new TimeToLive(7, true), new TimeToLive(7, true, ttl, granted, List.of(keys)), 3)
                .write(9)
                .anomalies(LEASE);
    }

    private static List<String> listed(Script script, int node, String... ids) {
        return script.ok(node, new Administration.Leases(), new Administration.Leases(List.of(ids)), 3)
                .anomalies(LEASE);
    }

    @Test
    void the_remaining_time_follows_from_the_last_renewal() {
        assertThat(queried(granted(), 6, 10, "l/a")).isEmpty();
        assertThat(queried(granted(), 8, 10, "l/a")).containsExactly("wrong-ttl");
        assertThat(queried(granted(), 5, 10, "l/a")).containsExactly("impossible-ttl");
        assertThat(queried(granted().ok(new LeaseAction.KeepAlive(7, 10L), 3), 6, 10, "l/a"))
                .containsExactly("wrong-ttl");
        assertThat(queried(granted().ended(Event.Type.INFO, new LeaseAction.KeepAlive(7), "timeout"), 9, 10, "l/a"))
                .isEmpty();
    }

    @Test
    void a_new_leader_may_extend_a_lease_and_may_not_invent_keys() {
        assertThat(queried(granted().newTerm(), 11, 10)).isEmpty();
        assertThat(queried(granted().newTerm(), 11, 10, "l/b")).containsExactly("wrong-keys");
    }

    @Test
    void a_key_may_be_missing_only_while_it_is_put_again() {
        assertThat(queried(granted(), 6, 10)).containsExactly("wrong-keys");
        assertThat(queried(granted().ended(Event.Type.INFO, new LeaseAction.Put(7, "l/a", "w"), "timeout"), 6, 10))
                .isEmpty();
    }

    @Test
    void a_lease_is_found_while_it_is_covered_and_not_after_its_revocation() {
        assertThat(queried(granted(), -1, 0)).containsExactly("gone");
        assertThat(queried(granted().pass(8), -1, 0)).isEmpty();
        assertThat(queried(granted().ok(new LeaseAction.Revoke(7), 4), 6, 10)).containsExactly("unrevoked");
    }

    @Test
    void a_list_shows_what_its_own_member_has_acknowledged() {
        assertThat(listed(granted(), 1, "7")).isEmpty();
        assertThat(listed(granted(), 2)).isEmpty();
        assertThat(listed(granted(), 1)).containsExactly("gone");
        assertThat(listed(granted().ok(new LeaseAction.Revoke(7), 4), 1, "7")).containsExactly("wrong-list");
    }

    @Test
    void no_leader_more_than_doubles_a_lease_or_shortens_it() {
        assertThat(queried(granted().newTerm(), 9_223_372_036L, 10)).containsExactly("impossible-ttl");
        assertThat(queried(granted().newTerm(), 22, 10)).containsExactly("impossible-ttl");
        assertThat(queried(granted().newTerm(), 2, 10)).containsExactly("impossible-ttl");
        assertThat(queried(granted().fault("clock-jump"), 600, 10)).isEmpty();
        assertThat(queried(granted().fault("clock-jump"), 9_223_372_036L, 10)).containsExactly("impossible-ttl");
    }

    @Test
    void a_new_leader_has_the_lease_and_its_keys_once_it_has_committed_writes() {
        Supplier<Script> settled = () -> granted().newTerm().writeAt(2, 4).writeAt(2, 5);
        assertThat(queried(settled.get(), 11, 10, "l/a")).isEmpty();
        assertThat(queried(settled.get(), 11, 10)).containsExactly("wrong-keys");
        assertThat(queried(settled.get(), -1, 0)).containsExactly("gone");
    }

    @Test
    void a_list_shows_what_precedes_a_write_of_its_member() {
        assertThat(listed(granted().writeAt(2, 4), 2)).containsExactly("gone");
        assertThat(listed(granted().writeAt(2, 4).note(Event.RUNNER, F.NODE_STATE, "node", "n2"), 2))
                .isEmpty();
    }

    @Test
    void a_revocation_finds_a_lease_that_is_covered() {
        var revoke = new LeaseAction.Revoke(7);
        assertThat(granted().failed(2, revoke, "lease-not-found").anomalies(LEASE))
                .containsExactly("gone");
        assertThat(granted().pass(8).failed(2, revoke, "lease-not-found").anomalies(LEASE))
                .isEmpty();
    }

    @Test
    void a_lease_starts_only_when_its_leader_has_applied_the_grant_that_a_follower_acknowledged() {
        Supplier<Script> granted = () -> Script.on("n1", "n2").write(2).grant(7, 2);

        assertThat(queried(granted.get().pass(3), 10, 10)).isEmpty();
        assertThat(queried(Script.on("n1").writeAt(2, 2).grant(7, 2).pass(3), 10, 10))
                .isEmpty();
        assertThat(queried(granted.get().pass(3), 11, 10)).containsExactly("wrong-ttl");
        assertThat(queried(granted.get().writeAt(2, 3).pass(3), 10, 10)).containsExactly("wrong-ttl");
    }
}
