package io.minos.checker.rule.etcd.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Check;
import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.MaintenanceAction.HashKv;
import io.minos.checker.history.MaintenanceAction.MemberUpdate;
import io.minos.checker.history.MaintenanceAction.Status;
import io.minos.checker.history.MemberAttributes;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MaintenanceChecksTest {
    private static final Check HASH = new HashCheck();
    private static final Check RESPONSES = new Responses();
    private static final String LEARNERS_URL = MemberAttributes.unreachableUrl(1);

    private static Script hashes(Script script, long revision, long compacted, long otherCompacted, long otherHash) {
        return script.ok(1, new HashKv(revision), new HashKv(revision, 7L, compacted), 9)
                .ok(2, new HashKv(revision), new HashKv(revision, otherHash, otherCompacted), 9);
    }

    private static Script status(Script script, int node, String version, long index) {
        return script.ok(node, new Status(), new Status(version, "1", 2, index, index, 9, 9, false, List.of()), 2);
    }

    @Test
    void different_hashes_of_the_same_revisions_are_a_violation() {
        assertThat(hashes(new Script().write(2), 5, 3, 3, 7).result(HASH).verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(hashes(new Script().write(2), 5, 3, 3, 8).anomalies(HASH)).containsExactly("diverged");
        assertThat(hashes(new Script(), 0, -1, 0, 8).anomalies(HASH)).containsExactly("diverged");
    }

    @Test
    void hashes_that_depend_on_a_compaction_are_not_compared() {
        Script mayBeEmpty = new Script().write(2).ok(new Action.Delete("m/key", 1L, null), 3);
        Script mayBeCached = new Script().write(2).ok(new Action.Compact(5), 9);

        assertThat(List.of(
                        hashes(new Script().write(2), 5, 3, 4, 8),
                        hashes(mayBeEmpty, 5, 3, 3, 8),
                        hashes(mayBeCached, 5, 3, 3, 8)))
                .allSatisfy(script -> assertThat(script.result(HASH).verdict()).isEqualTo(Verdict.UNKNOWN));
    }

    @Test
    void a_single_member_is_only_compared_with_itself() {
        Script once = new Script().ok(new HashKv(5, 7L, 0), 9);

        assertThat(once.result(HASH).verdict()).isEqualTo(Verdict.VALID);
        assertThat(once.ok(new HashKv(5, 8L, 0), 9).anomalies(HASH)).containsExactly("diverged");
    }

    @Test
    void after_an_upgrade_only_members_of_one_version_are_compared() {
        Function<String, Script> upgraded = version -> hashes(
                status(
                        status(new Script().note(Event.NEMESIS, F.FAULT_INJECT, "kind", "upgrade"), 1, "3.5.9", 5),
                        2,
                        version,
                        5),
                5,
                0,
                0,
                8);

        assertThat(upgraded.apply("3.6.0").result(HASH).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(upgraded.apply("3.5.9").anomalies(HASH)).containsExactly("diverged");
    }

    @Test
    void a_hash_is_refused_as_compacted_only_up_to_a_compaction() {
        Function<Long, Script> refused = revision ->
                new Script().ok(new Action.Compact(5), 9).ended(Event.Type.FAIL, new HashKv(revision), "compacted");

        assertThat(refused.apply(5L).anomalies(RESPONSES)).isEmpty();
        assertThat(refused.apply(6L).anomalies(RESPONSES)).containsExactly("wrong-outcome");
    }

    @Test
    void the_indexes_of_a_status_fall_only_at_a_restart() {
        Script restarted = status(new Script(), 1, "3.6.0", 9).note(Event.RUNNER, F.NODE_STATE, "node", "n1");

        assertThat(status(restarted, 1, "3.6.0", 8).anomalies(RESPONSES)).isEmpty();
        assertThat(status(status(new Script(), 1, "3.6.0", 9), 1, "3.6.0", 8).anomalies(RESPONSES))
                .containsExactly("wrong-status");
    }

    private static Script withLearner() {
        return new Script()
                .ok(1, new Administration.MemberAdd(true, null), new Administration.MemberAdd(true, "a"), 0)
                .ok(
                        1,
                        new Administration.MemberList(),
                        new Administration.MemberList(
                                List.of(new Action.Member("a", true)),
                                List.of(new MemberAttributes("a", "", LEARNERS_URL, ""))),
                        0);
    }

    private static Script updated(boolean learner, String shownUrl) {
        String url = MemberAttributes.unreachableUrl(2);
        return withLearner()
                .ok(
                        1,
                        new MemberUpdate("a", url),
                        new MemberUpdate(
                                "a",
                                url,
                                List.of(new Action.Member("a", learner)),
                                List.of(new MemberAttributes("a", "", shownUrl, ""))),
                        0);
    }

    @Test
    void an_update_changes_the_url_of_a_learner_and_not_its_role() {
        assertThat(updated(true, MemberAttributes.unreachableUrl(2)).anomalies(RESPONSES))
                .isEmpty();
        assertThat(updated(true, LEARNERS_URL).anomalies(RESPONSES)).containsExactly("wrong-attribute");
        assertThat(updated(false, MemberAttributes.unreachableUrl(2)).anomalies(RESPONSES))
                .containsExactly("promoted-by-update");
    }

    @Test
    void a_learner_that_never_started_must_not_be_promoted() {
        Action promote = new Administration.MemberPromote("a");

        assertThat(withLearner().ended(Event.Type.INFO, promote, "not-promoted").anomalies(RESPONSES))
                .isEmpty();
        assertThat(withLearner().ok(promote, 0).anomalies(RESPONSES)).containsExactly("promoted-unstarted");
    }

    @Test
    void a_hash_that_never_changes_proves_nothing() {
        Function<Long, Verdict> second = hash -> new Script()
                .ok(new HashKv(5, 7L, 0), 9)
                .ok(new HashKv(6, hash, 0), 9)
                .result(HASH)
                .verdict();

        assertThat(second.apply(8L)).isEqualTo(Verdict.VALID);
        assertThat(second.apply(7L)).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void only_a_gateway_may_lack_hashes() {
        Function<String, Verdict> through = protocol -> new Script()
                .run("protocol", protocol)
                .failed(1, new HashKv(5), "no-such-path")
                .failed(2, new HashKv(5), "no-such-path")
                .result(HASH)
                .verdict();

        assertThat(through.apply("JSON gateway")).isEqualTo(Verdict.VALID);
        assertThat(through.apply("gRPC")).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_revision_is_not_in_the_future_of_a_member_that_has_reported_it() {
        Script restarted = new Script().write(5).note(Event.RUNNER, F.NODE_STATE, "node", "n1");

        assertThat(new Script()
                        .write(5)
                        .failed(1, new HashKv(5), "future-revision")
                        .anomalies(RESPONSES))
                .containsExactly("wrong-outcome");
        assertThat(List.of(
                        new Script().write(5).failed(1, new HashKv(6), "future-revision"),
                        new Script().write(5).failed(2, new HashKv(5), "future-revision"),
                        restarted.failed(1, new HashKv(5), "future-revision")))
                .allSatisfy(script -> assertThat(script.anomalies(RESPONSES)).isEmpty());
    }

    @Test
    void a_status_has_the_version_of_the_program() {
        Function<String, Script> started = version -> new Script().run("target", "etcd", "targetVersion", version);
        Script upgraded = started.apply("3.5.9").note(Event.NEMESIS, F.FAULT_INJECT, "kind", "upgrade");

        assertThat(status(started.apply("3.6.0"), 1, "3.6.0", 9).anomalies(RESPONSES))
                .isEmpty();
        assertThat(status(upgraded, 1, "3.6.0", 9).anomalies(RESPONSES)).isEmpty();
        assertThat(status(started.apply("3.5.9"), 1, "3.6.0", 9).anomalies(RESPONSES))
                .containsExactly("wrong-status");
    }

    @Test
    void an_alarm_in_a_status_needs_a_cause_or_a_list_that_shows_it() {
        Status corrupt = new Status("3.6.0", "1", 2, 9, 9, 9, 9, false, List.of("memberID:1 alarm:CORRUPT "));
        Script damaged = new Script().note(Event.NEMESIS, F.FAULT_INJECT, "kind", "bit-flip");
        Script listed = new Script().ok(new Administration.Alarms(List.of(new Action.Alarm("CORRUPT", "1"))), 2);

        assertThat(new Script().ok(corrupt, 2).anomalies(RESPONSES)).containsExactly("wrong-status");
        assertThat(damaged.ok(corrupt, 2).anomalies(RESPONSES)).isEmpty();
        assertThat(listed.ok(corrupt, 2).anomalies(RESPONSES)).isEmpty();
    }
}
