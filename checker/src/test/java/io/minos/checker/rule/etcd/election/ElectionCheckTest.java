package io.minos.checker.rule.etcd.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Check;
import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.ElectionAction.Campaign;
import io.minos.checker.history.ElectionAction.Leader;
import io.minos.checker.history.ElectionAction.Lock;
import io.minos.checker.history.ElectionAction.Proclaim;
import io.minos.checker.history.ElectionAction.Resign;
import io.minos.checker.history.ElectionAction.Unlock;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Seen;
import io.minos.checker.measure.service.ServiceSummary;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ElectionCheckTest {
    private static final Check ELECTION = ElectionCheck.ofElections();
    private static final Check LOCKS = ElectionCheck.ofLocks();
    private static final Action READ = new Leader("e", null);
    private static final Action RESIGN = new Resign("e", "e/1", 2, 1);

    private static Script leases() {
        return new Script().grant(1, 1).grant(2, 1);
    }

    private static Script campaign(Script script, long lease, long revision) {
        return script.ok(new Campaign("e", lease, "v" + lease, "e/" + lease, revision), revision);
    }

    /** Lease 1 leads since revision 2. */
    private static Script elected() {
        return campaign(leases(), 1, 2);
    }

    private static Script lock(Script script, long lease, long revision) {
        return script.ok(new Lock("e", lease, "e/" + lease), revision);
    }

    private static Script read(
            Script script, long lease, String value, long create, long mod, long version, long revision) {
        return script.ok(new Leader("e", new Seen(new Kv("e/" + lease, value, create, mod, version, lease))), revision);
    }

    @Test
    void a_resignation_ends_an_outage_of_writes_and_a_read_of_the_leader_does_not() {
        Script run = read(elected().fault("kill"), 1, "v1", 2, 2, 1, 2).pass(3).ok(RESIGN, 3);

        assertThat(ServiceSummary.of(run.history())
                        .availability()
                        .service()
                        .longest()
                        .get(Measure.WRITES_AGAIN)
                        .nanosMax())
                .isBetween(3_000_000_000L, 3_100_000_000L);
    }

    @Test
    void a_campaign_does_not_show_that_writes_work_because_the_evidence_does_not_count_it() {
        assertThat(new Campaign("e", 1, "v", "e/1", 2).writes()).isFalse();
        assertThat(new Proclaim("e", "e/1", 2, 1, "new").writes()).isTrue();
    }

    @Test
    void a_candidate_takes_over_only_after_a_release_or_an_expiry() {
        assertThat(campaign(elected().ok(RESIGN, 3), 2, 4).result(ELECTION).verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(campaign(elected().pass(10), 2, 4).anomalies(ELECTION)).isEmpty();
        assertThat(campaign(elected(), 2, 3).anomalies(ELECTION)).containsExactly("two-holders");
        assertThat(campaign(elected().ok(new Resign("e", "e/1", 1, 1), 2), 2, 3).anomalies(ELECTION))
                .containsExactly("two-holders");
        assertThat(elected().result(ELECTION).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_lock_has_one_holder() {
        Script unlocked = lock(leases(), 1, 2).ok(new Unlock("e", "e/1"), 3);

        assertThat(lock(unlocked, 2, 4).result(LOCKS).verdict()).isEqualTo(Verdict.VALID);
        assertThat(lock(lock(leases(), 1, 2), 2, 3).anomalies(LOCKS)).containsExactly("two-holders");
    }

    @Test
    void a_lease_that_ended_early_is_named_as_the_cause() {
        Script script = campaign(elected(), 2, 4).ok(new LeaseAction.KeepAlive(1, 0L), 4);

        assertThat(script.anomalies(ELECTION)).containsExactly("gone");
    }

    @Test
    void the_leader_shows_its_last_proclamation() {
        Action proclaim = new Proclaim("e", "e/1", 2, 1, "new");

        assertThat(read(elected().ok(proclaim, 3), 1, "new", 2, 3, 2, 3).anomalies(ELECTION))
                .isEmpty();
        assertThat(read(elected().ok(proclaim, 3), 1, "v1", 2, 2, 1, 3).anomalies(ELECTION))
                .containsExactly("wrong-key");
        assertThat(read(elected().ended(Event.Type.INFO, proclaim, "timeout"), 1, "new", 2, 3, 2, 3)
                        .anomalies(ELECTION))
                .isEmpty();
    }

    private static List<String> observed(int... versions) {
        List<String> values = List.of("v1", "second", "third");
        List<ElectionAction.Observed> responses = IntStream.of(versions)
                .mapToObj(version -> new ElectionAction.Observed(
                        version + 1, new Seen(new Kv("e/1", values.get(version - 1), 2, version + 1, version, 1))))
                .toList();
        return elected()
                .during(
                        new ElectionAction.Observe("e", responses),
                        script -> script.ok(new Proclaim("e", "e/1", 2, 1, "second"), 3)
                                .ok(new Proclaim("e", "e/1", 2, 1, "third"), 4))
                .anomalies(ELECTION);
    }

    @Test
    void an_observer_sees_every_value_of_a_leader_once() {
        assertThat(observed(1, 2, 3)).isEmpty();
        assertThat(observed(2, 3)).isEmpty();
        assertThat(observed(1, 3)).containsExactly("out-of-order");
        assertThat(observed(1, 2, 2)).containsExactly("out-of-order");
    }

    @Test
    void a_leader_is_gone_after_it_has_resigned() {
        assertThat(read(elected().ok(RESIGN, 3), 1, "v1", 2, 2, 1, 3).anomalies(ELECTION))
                .containsExactly("unreleased");
        assertThat(elected()
                        .ok(RESIGN, 3)
                        .ok(new Proclaim("e", "e/1", 2, 1, "x"), 4)
                        .anomalies(ELECTION))
                .containsExactly("not-leader");
        assertThat(read(elected().pass(30), 1, "v1", 2, 2, 1, 2).anomalies(ELECTION))
                .containsExactly("outlives");
    }

    @Test
    void refusals_need_a_leader_that_may_be_gone() {
        Action proclaim = new Proclaim("e", "e/1", 2, 1, "x");

        assertThat(elected().ended(Event.Type.FAIL, READ, "election-no-leader").anomalies(ELECTION))
                .containsExactly("wrong-refusal");
        assertThat(elected()
                        .ended(Event.Type.FAIL, proclaim, "election-not-leader")
                        .anomalies(ELECTION))
                .containsExactly("wrong-refusal");
        assertThat(elected()
                        .ended(Event.Type.INFO, RESIGN, "timeout")
                        .ended(Event.Type.FAIL, READ, "election-no-leader")
                        .anomalies(ELECTION))
                .isEmpty();
    }

    @Test
    void a_past_leader_does_not_return_whatever_the_clocks_say() {
        Script second = read(campaign(elected().pass(11), 2, 4), 2, "v2", 4, 4, 1, 4);

        assertThat(read(second, 1, "v1", 2, 2, 1, 5).anomalies(ELECTION)).containsExactly("out-of-order");
    }

    @Test
    void a_lock_explains_one_revision_and_one_that_gave_up_explains_two() {
        Check revisions = new RevisionMonotonic();
        Function<Long, Script> gaveUp = revision -> new Script()
                .write(2)
                .ended(Event.Type.INFO, new Lock("e", 1, null), "timeout")
                .write(revision);

        assertThat(lock(new Script().write(2), 1, 3).write(4).anomalies(revisions))
                .isEmpty();
        assertThat(lock(new Script().write(2), 1, 3).write(5).anomalies(revisions))
                .containsExactly("gap");
        assertThat(gaveUp.apply(5L).anomalies(revisions)).isEmpty();
        assertThat(gaveUp.apply(6L).anomalies(revisions)).containsExactly("gap");
    }

    private static ElectionAction.Observed value(long lease, String value, long create, long mod, long version) {
        return new ElectionAction.Observed(mod, new Seen(new Kv("e/" + lease, value, create, mod, version, lease)));
    }

    private static List<String> observedTakeover(ElectionAction.Observed... responses) {
        return elected()
                .during(
                        new ElectionAction.Observe("e", List.of(responses)),
                        script -> campaign(
                                script.ok(new Proclaim("e", "e/1", 2, 1, "last"), 3)
                                        .ok(RESIGN, 4),
                                2,
                                5))
                .anomalies(ELECTION);
    }

    @Test
    void an_observer_sees_the_last_value_of_a_leader_before_the_next_leader() {
        assertThat(observedTakeover(value(1, "v1", 2, 2, 1), value(1, "last", 2, 3, 2), value(2, "v2", 5, 5, 1)))
                .isEmpty();
        assertThat(observedTakeover(value(1, "v1", 2, 2, 1), value(2, "v2", 5, 5, 1)))
                .containsExactly("out-of-order");
    }

    /** During each stream the leader proclaims once; a stream delivers at most the value before and the value after. */
    private static Verdict streams(int count, int delivered) {
        Script script = elected();
        for (int version = 1; version <= count; version++) {
            long revision = version + 2;
            Action proclaim = new Proclaim("e", "e/1", 2, 1, "v" + (version + 1));
            List<ElectionAction.Observed> responses = IntStream.range(version, version + delivered)
                    .mapToObj(shown -> value(1, "v" + shown, 2, shown + 1, shown))
                    .toList();
            script.during(new ElectionAction.Observe("e", responses), open -> open.ok(proclaim, revision));
        }
        return campaign(script.ok(RESIGN, count + 3), 2, count + 4)
                .result(ELECTION)
                .verdict();
    }

    @Test
    void observers_that_never_deliver_a_change_leave_the_verdict_open() {
        assertThat(List.of(streams(3, 2), streams(2, 0))).containsOnly(Verdict.VALID);
        assertThat(List.of(streams(3, 1), streams(3, 0))).containsOnly(Verdict.UNKNOWN);
    }
}
