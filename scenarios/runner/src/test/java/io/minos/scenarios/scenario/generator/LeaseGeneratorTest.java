package io.minos.scenarios.scenario.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class LeaseGeneratorTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SERVERS_IDS_FROM = 1L << 50;

    private final List<Action> requests = new ArrayList<>();

    /** By lease, the milliseconds from its grant to its first renewal. */
    private final Map<Long, Long> firstRenewals = new TreeMap<>();

    /** Plays a minute against a store that grants 3 s, more than was asked for. */
    private void play(Generator first) {
        Generator generator = first;
        RandomGenerator random = new SplittableRandom(1);
        Map<Long, Long> granted = new TreeMap<>();
        for (long millis = 0; millis < 60_000; millis += 5) {
            Generator.Step step = generator.next(random, millis * MILLISECOND);
            Action response = step.operation().asked();
            requests.add(response);
            if (response instanceof LeaseAction.Grant grant) {
                long id = grant.lease() == 0 ? SERVERS_IDS_FROM + millis : grant.lease();
                granted.putIfAbsent(id, millis);
                response = new LeaseAction.Grant(id, grant.ttl(), 3);
            } else if (response instanceof LeaseAction.KeepAlive renewal) {
                firstRenewals.putIfAbsent(renewal.lease(), millis - granted.get(renewal.lease()));
            }
            boolean again = response instanceof LeaseAction.Grant grant && granted.get(grant.lease()) < millis;
            generator = step.next()
                    .observe(
                            step.operation(),
                            again
                                    ? Outcome.of(new CallError("lease-exists", true, ""))
                                    : Outcome.ok(new Answer(response)));
        }
    }

    @Test
    void on_etcd_the_server_chooses_ids_and_leases_are_renewed_on_both_sides_of_their_expiry() {
        play(Generator.of(new LeaseWorkload(), f -> true));

        assertThat(firstRenewals.keySet()).anyMatch(id -> id >= SERVERS_IDS_FROM);
        assertThat(firstRenewals.values())
                .anyMatch(millis -> millis >= 2_940 && millis < 3_000)
                .anyMatch(millis -> millis > 3_000)
                .allMatch(millis -> millis < 3_550);
        assertThat(requests).extracting(Action::f).contains(F.LEASE_TIME_TO_LIVE, F.LEASES);
    }

    @Test
    void another_store_gets_none_of_these() {
        play(Generator.of(new LeaseWorkload(), f -> !F.ONLY_ETCD.contains(f)));

        assertThat(firstRenewals.keySet()).isNotEmpty().allMatch(id -> id < SERVERS_IDS_FROM);
        assertThat(requests).extracting(Action::f).doesNotContain(F.LEASE_TIME_TO_LIVE, F.LEASES);
    }
}
