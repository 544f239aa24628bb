package io.minos.checker.rule.etcd.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Event;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.rule.response.Responses;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one member reports or refuses, against what the others have reported before. */
class ClusterViewsTest {
    private static final Action ADD = new Administration.MemberAdd(true, null);
    private static final Action REMOVE = new Administration.MemberRemove("a");

    private static Script added() {
        return Script.ofEtcd().ok(1, ADD, new Administration.MemberAdd(true, "a"), 0);
    }

    private static List<String> refused(Script script, Action request, String text) {
        return script.failed(1, request, "members", text).anomalies(new Members());
    }

    private static List<String> listed(Script script, Action.Member... members) {
        return script.ok(2, new Administration.MemberList(), new Administration.MemberList(List.of(members)), 0)
                .anomalies(new Members());
    }

    private static Script status(Script script, int node, String leader, long index) {
        return script.ok(
                node,
                new MaintenanceAction.Status(),
                new MaintenanceAction.Status("3.7.0", leader, 2, index, index, 9, 9, false, List.of()),
                5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"too many learner members in cluster", "Peer URLs already exists", ""})
    void an_addition_is_refused_only_while_another_may_be_in_the_way(String text) {
        Supplier<Script> removed = () -> added().ok(REMOVE, 0).pass(3);
        assertThat(refused(added().pass(3), ADD, text)).isEmpty();
        assertThat(refused(removed.get(), ADD, text)).containsExactly("groundless-refusal");
        assertThat(refused(removed.get().ended(Event.Type.INFO, ADD, "timeout"), ADD, text))
                .isEmpty();
    }

    @Test
    void a_member_is_not_found_only_if_it_may_have_been_removed() {
        String text = "member not found";
        assertThat(refused(added().write(2), REMOVE, text)).containsExactly("groundless-refusal");
        assertThat(refused(added().write(2).ended(Event.Type.INFO, REMOVE, "timeout"), REMOVE, text))
                .isEmpty();
        assertThat(refused(added().ok(REMOVE, 0), ADD, text)).as("the same id").isEmpty();
        assertThat(refused(added().ok(REMOVE, 0).pass(3), ADD, text)).containsExactly("groundless-refusal");
    }

    @Test
    void a_list_of_members_is_as_new_as_the_last_write_of_its_member() {
        var learner = new Action.Member("a", true);
        assertThat(listed(added())).isEmpty();
        assertThat(listed(added().writeAt(2, 2))).containsExactly("stale-members");
        for (Action change : List.of(REMOVE, new Administration.MemberPromote("a"))) {
            assertThat(listed(added().ok(change, 0), learner)).isEmpty();
            assertThat(listed(added().ok(change, 0).writeAt(2, 2), learner)).containsExactly("stale-members");
        }
    }

    @Test
    void a_member_has_the_term_of_the_cluster_by_its_second_write() {
        Script script = Script.ofEtcd().inTerm(5).write(2).write(3).inTerm(4).writeAt(2, 4);
        assertThat(script.anomalies(new Responses())).isEmpty();
        assertThat(script.writeAt(2, 5).anomalies(new Responses())).containsExactly("term-fell");
    }

    @Test
    void an_index_lags_only_until_its_member_has_acknowledged_writes() {
        Script script = status(status(Script.ofEtcd(), 1, "1", 900), 2, "1", 9);
        assertThat(script.anomalies(new Responses())).isEmpty();
        assertThat(status(script.writeAt(2, 5).writeAt(2, 5), 2, "1", 11)
                        .result(new Responses())
                        .reason())
                .contains("reported the applied index 11");
    }

    @Test
    void members_that_stay_in_a_term_name_one_leader() {
        Supplier<Script> named = () ->
                status(status(Script.ofEtcd(), 1, "1", 9), 2, "2", 9).write(6).write(7);
        assertThat(named.get().newTerm().writeAt(2, 8).writeAt(2, 9).anomalies(new Responses()))
                .isEmpty();
        assertThat(named.get().writeAt(2, 8).writeAt(2, 9).anomalies(new Responses()))
                .containsExactly("wrong-status");
    }

    @Test
    void a_hash_is_of_the_requested_revision() {
        assertThat(new Script().ok(new MaintenanceAction.HashKv(5, 7L, 0, 5), 9).anomalies(new Responses()))
                .isEmpty();
        assertThat(new Script().ok(new MaintenanceAction.HashKv(5, 7L, 0, 9), 9).anomalies(new Responses()))
                .containsExactly("wrong-outcome");
    }
}
