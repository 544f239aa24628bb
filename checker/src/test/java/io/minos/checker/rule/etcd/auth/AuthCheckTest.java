package io.minos.checker.rule.etcd.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Value;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Shapes;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each history Ann may read [a, c) by one role, read and write [c, e) by another, and write the key w. */
class AuthCheckTest {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();
    private static final Credentials ANN = new Credentials("ann", "t.9");
    private static final String OK = "ok";
    private static final String DENIED = "permission-denied";
    private static final String REVOKE = "{name:'ann',role:'reader'}";

    private final List<Event> events = new ArrayList<>();
    private String node = "n1";

    @BeforeEach
    void setUp() {
        change("UserAdd", "{name:'root'}");
        change("RoleAdd", "{name:'root'}");
        change("AuthEnable", "{}");
        change("UserAdd", "{name:'ann',password:'p'}");
        for (String role : List.of("reader", "writer")) {
            change("RoleAdd", "{name:'" + role + "'}");
            change("UserGrantRole", "{user:'ann',role:'" + role + "'}");
        }
        change("RoleGrantPermission", "{name:'reader',perm:{key:'a',range_end:'c'}}");
        change("RoleGrantPermission", "{name:'writer',perm:{permType:'READWRITE',key:'c',range_end:'e'}}");
        change("RoleGrantPermission", "{name:'writer',perm:{permType:'WRITE',key:'w'}}");
        call(Credentials.ANONYMOUS, "Authenticate", "{name:'ann',password:'p'}", OK, "{token:'t.9'}");
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private Event invoke(Credentials as, String rpc, String request) {
        Action action = List.of("Range", "Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke")
                        .contains(rpc)
                ? new ApiCall(AuthCall.SPACE, rpc, json(request), as, null)
                : new AuthCall(rpc, json(request), as, null);
        Event invoked = new Event(
                events.size(),
                events.size(),
                Integer.toString(events.size()),
                node,
                Event.Type.INVOKE,
                action.f(),
                action,
                null,
                null);
        events.add(invoked);
        return invoked;
    }

    /** @param outcome {@code ok}, {@code timeout}, or the error of a failure */
    private void complete(Event invoked, String outcome, String response) {
        Value said = !outcome.equals(OK)
                ? invoked.said()
                : invoked.said() instanceof ApiCall call
                        ? call.answered(json(response))
                        : ((AuthCall) invoked.said()).answered(json(response));
        Event.Type type =
                outcome.equals(OK) ? Event.Type.OK : outcome.equals("timeout") ? Event.Type.INFO : Event.Type.FAIL;
        events.add(new Event(
                events.size(),
                events.size(),
                invoked.process(),
                invoked.node(),
                type,
                invoked.f(),
                said,
                outcome.equals(OK) ? null : outcome,
                null));
    }

    private void call(Credentials as, String rpc, String request, String outcome, String response) {
        complete(invoke(as, rpc, request), outcome, response);
    }

    private void change(String rpc, String request) {
        call(null, rpc, request, OK, "{}");
    }

    private void ann(String rpc, String request, String outcome) {
        call(ANN, rpc, request, outcome, "{}");
    }

    private void restart() {
        events.add(new Event(
                events.size(),
                events.size(),
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.NODE_STATE,
                new Value.Json(json("{node:'" + node + "',state:'exited'}")),
                null,
                null));
    }

    private void phase(String name) {
        events.add(new Event(
                events.size(),
                events.size(),
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.PHASE,
                new Value.Json(json("{name:'" + name + "'}")),
                null,
                null));
    }

    private void enoughDecisions() {
        for (int i = 0; i < 10; i++) {
            ann("Range", "{key:'a'}", OK);
            ann("Range", "{key:'z'}", DENIED);
        }
    }

    private CheckResult result() {
        return new AuthCheck().check(History.of(events), Budget.unlimited());
    }

    private List<String> anomalies() {
        return result().anomalies().stream().map(Anomaly::kind).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | Range       | {key:'a',range_end:'e'}
            false | Range       | {key:'a',range_end:'e\\u0000'}
            false | Range       | {key:'a',range_end:'\\u0000'}
            false | Range       | {key:'w'}
            true  | Put         | {key:'w'}
            false | Put         | {key:'w',prev_kv:true}
            false | Put         | {key:'b'}
            true  | DeleteRange | {key:'c',range_end:'e',prev_kv:true}
            true  | DeleteRange | {key:'w',range_end:'w\\u0000'}
            false | DeleteRange | {key:'w',range_end:'x'}
            false | DeleteRange | {key:'w',prev_kv:true}
            true  | Txn         | {compare:[{key:'a'}],failure:[{request_put:{key:'w'}}]}
            false | Txn         | {compare:[{key:'w'}]}
            false | Txn         | {failure:[{request_txn:{success:[{request_txn:{failure:[{request_put:{key:'a'}}]}}]}}]}
            true  | Watch       | {key:'b',range_end:'d'}
            false | Watch       | {key:'e'}
            false | UserGet     | {name:'root'}
            false | RoleGet     | {role:'root'}
            false | UserGrantRole | {user:'ann',role:'root'}
            false | AuthDisable | {}
            """)
    void a_request_must_be_allowed_exactly_if_the_roles_together_permit_all_of_it(
            boolean permitted, String rpc, String request) {
        ann(rpc, request, permitted ? OK : DENIED);
        assertThat(anomalies()).isEmpty();

        events.subList(events.size() - 2, events.size()).clear();
        ann(rpc, request, permitted ? DENIED : OK);
        assertThat(anomalies()).containsExactly(permitted ? "wrongly-denied" : "unauthorized");
    }

    @Test
    void a_request_that_overlaps_a_revocation_may_go_either_way_and_a_later_one_must_be_denied() {
        Event revocation = invoke(null, "UserRevokeRole", REVOKE);
        ann("Range", "{key:'a'}", OK);
        ann("Range", "{key:'a'}", DENIED);
        ann("Range", "{key:'a'}", "auth-revision-old");
        complete(revocation, OK, "{}");
        assertThat(anomalies()).isEmpty();

        ann("Range", "{key:'a'}", OK);

        assertThat(result().anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.summary()).endsWith("as ann was allowed by n1, although it needs permission to read a.");
            assertThat(anomaly.operations()).contains(revocation.index());
            assertThat(anomaly.steps())
                    .last()
                    .isEqualTo("The rights of ann were then at most: read [c, e); write [c, e), w.");
        });
    }

    @Test
    void a_concurrent_revocation_does_not_hide_the_right_that_was_missing_all_along() {
        Event txn =
                invoke(ANN, "Txn", "{compare:[{key:'a'}],success:[{request_txn:{success:[{request_put:{key:'z'}}]}}]}");
        change("UserRevokeRole", REVOKE);
        complete(txn, OK, "{}");

        assertThat(result().anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.summary()).endsWith("although it needs permission to write z.");
            assertThat(anomaly.shape()).isEqualTo(Shapes.NESTED_TXN);
            assertThat(anomaly.steps()).last().asString().contains("read [a, c), [c, e)");
        });
    }

    @Test
    void rights_that_never_held_at_one_time_do_not_add_up() {
        Event read = invoke(ANN, "Txn", "{compare:[{key:'a'},{key:'z'}]}");
        change("UserRevokeRole", REVOKE);
        change("RoleGrantPermission", "{name:'writer',perm:{key:'z'}}");
        complete(read, OK, "{}");

        assertThat(anomalies()).containsExactly("unauthorized");
    }

    @Test
    void an_indeterminate_grant_may_take_effect_even_after_a_later_revocation() {
        call(null, "RoleGrantPermission", "{name:'reader',perm:{key:'z'}}", "timeout", "");
        ann("Range", "{key:'z'}", DENIED);
        call(null, "RoleRevokePermission", "{role:'reader',key:'z'}", "permission-not-granted", "");
        ann("Range", "{key:'z'}", OK);
        assertThat(anomalies()).isEmpty();

        change("RoleDelete", "{role:'reader'}");
        ann("Range", "{key:'z'}", OK);
        assertThat(anomalies()).containsExactly("unauthorized");
    }

    @Test
    void a_role_that_is_deleted_and_added_again_has_lost_its_users() {
        change("RoleDelete", "{role:'reader'}");
        change("RoleAdd", "{name:'reader'}");
        change("RoleGrantPermission", "{name:'reader',perm:{key:'a'}}");
        ann("Range", "{key:'a'}", OK);

        assertThat(anomalies()).containsExactly("unauthorized");
    }

    @Test
    void a_serializable_read_may_use_old_rights_until_its_member_shows_that_it_has_caught_up() {
        change("UserRevokeRole", REVOKE);
        node = "n2";
        ann("Range", "{key:'a',serializable:true}", OK);
        ann("Range", "{key:'c'}", OK);
        assertThat(anomalies()).isEmpty();

        ann("Range", "{key:'a',serializable:true}", OK);
        assertThat(anomalies()).containsExactly("unauthorized");

        restart();
        ann("Range", "{key:'a',serializable:true}", OK);
        assertThat(anomalies()).hasSize(1);
    }

    @Test
    void a_lease_needs_permission_for_the_keys_that_are_attached_to_it() {
        call(null, "LeaseGrant", "{ID:7,TTL:9000}", OK, "{ID:7,TTL:9000}");
        change("Put", "{key:'z',lease:7}");
        ann("Put", "{key:'c',lease:7}", DENIED);
        ann("LeaseRevoke", "{ID:7}", DENIED);
        assertThat(anomalies()).isEmpty();

        ann("Put", "{key:'c',lease:7}", OK);
        change("Put", "{key:'z'}");
        ann("LeaseRevoke", "{ID:7}", DENIED);
        assertThat(anomalies()).containsExactly("unauthorized", "wrongly-denied");
    }

    @Test
    void the_role_root_permits_everything_and_nobody_may_do_nothing() {
        change("UserGrantRole", "{user:'ann',role:'root'}");
        ann("Put", "{key:'z'}", OK);
        call(Credentials.certificate("ann"), "RoleAdd", "{name:'x'}", OK, "{}");
        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", "user-name-empty", "");
        assertThat(anomalies()).isEmpty();

        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", OK, "{}");
        call(Credentials.certificate("bob"), "Range", "{key:'a'}", OK, "{}");
        call(Credentials.certificate("ann"), "Range", "{key:'a'}", "user-name-empty", "");
        call(null, "Range", "{key:'a'}", DENIED, "");
        assertThat(anomalies()).containsExactly("unauthorized", "unauthorized", "wrongly-denied", "wrongly-denied");
    }

    @Test
    void an_old_revision_needs_a_change_that_the_member_can_have_missed() {
        ann("Put", "{key:'w'}", "auth-revision-old");

        assertThat(anomalies()).containsExactly("wrongly-denied");
    }

    @Test
    void a_new_password_ends_the_old_one_and_its_tokens() {
        change("UserChangePassword", "{name:'ann',password:'q'}");
        call(Credentials.ANONYMOUS, "Authenticate", "{name:'ann',password:'p'}", "login-failed", "");
        ann("Range", "{key:'a'}", "invalid-token");
        assertThat(anomalies()).isEmpty();

        call(Credentials.ANONYMOUS, "Authenticate", "{name:'ann',password:'p'}", OK, "{token:'u.20'}");
        call(Credentials.ANONYMOUS, "Authenticate", "{name:'ann',password:'q'}", "login-failed", "");
        ann("Range", "{key:'a'}", OK);
        call(new Credentials("ann", "forged.1"), "Range", "{key:'a'}", OK, "{}");
        assertThat(anomalies()).containsExactly("wrong-success", "wrong-error", "revoked-token", "unknown-token");
    }

    @Test
    void a_revoked_token_at_a_member_that_may_have_skipped_the_revocation_is_only_counted() {
        change("UserChangePassword", "{name:'ann',password:'q'}");
        node = "n2";
        change("Range", "{key:'a'}");
        ann("Range", "{key:'a'}", OK);

        assertThat(anomalies()).isEmpty();
        assertThat(result().facts()).containsEntry("revokedTokensAccepted", 1L);
    }

    @Test
    void a_member_may_forget_a_token_but_not_remember_it_again() {
        ann("Range", "{key:'a'}", OK);
        ann("Range", "{key:'a'}", "invalid-token");
        assertThat(anomalies()).isEmpty();

        ann("Range", "{key:'a'}", OK);
        assertThat(anomalies()).containsExactly("token-refused");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            3.4.25 | 3.4.26 | CVE-2023-32082      | LeaseTimeToLive | {ID:7,keys:true}
            3.6.8  | 3.6.9  | CVE-2026-33343      | Txn             | {success:[{request_txn:{compare:[{key:'z'}]}}]}
            3.6.10 | 3.6.11 | CVE-2026-44283      | Txn             | {success:[{request_put:{key:'w',prev_kv:true}}]}
            3.7.0  | 3.7.1  | GHSA-xg4h-6gfc-h4m8 | Watch           | {key:'a',range_end:'\\u0000'}
            """)
    void a_known_bug_is_named_in_the_versions_that_have_it(
            String has, String fixed, String bug, String rpc, String request) {
        call(null, "LeaseGrant", "{ID:7,TTL:9000}", OK, "{ID:7,TTL:9000}");
        change("Put", "{key:'z',lease:7}");
        change("Range", "{key:'z'}");
        call(ANN, rpc, request, OK, "{keys:['z']}");

        assertThat(KnownBugs.of("etcd", has)
                        .namedIn(result())
                        .anomalies()
                        .get(0)
                        .looksLike()
                        .name())
                .isEqualTo(bug);
        assertThat(KnownBugs.of("etcd", fixed)
                        .namedIn(result())
                        .anomalies()
                        .get(0)
                        .looksLike())
                .isNull();
    }

    @Test
    void the_audit_is_checked_but_is_no_evidence_about_the_load() {
        phase("recovery");
        enoughDecisions();
        assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);

        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", OK, "{}");
        assertThat(anomalies()).containsExactly("unauthorized");
    }

    @Test
    void a_valid_needs_a_decision_about_the_last_request_of_each_audit() {
        enoughDecisions();
        phase("recovery");
        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", "timeout", "");
        node = "n2";
        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", "user-name-empty", "");
        assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);

        node = "n1";
        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", "user-name-empty", "");
        phase("resumed");
        ann("Range", "{key:'a'}", "timeout");
        assertThat(result().verdict()).isEqualTo(Verdict.VALID);
        assertThat(result().facts()).containsEntry("membersAudited", 2L);
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN, invalid-token", "VALID, ok"})
    void an_audit_shows_nothing_of_a_member_that_refuses_every_token(Verdict expected, String firstOutcome) {
        enoughDecisions();
        phase("recovery");
        node = "n2";
        call(Credentials.ANONYMOUS, "Range", "{key:'a'}", "user-name-empty", "");
        ann("Range", "{key:'a'}", firstOutcome);
        ann("Range", "{key:'b'}", "invalid-token");

        assertThat(result().verdict()).isEqualTo(expected);
    }

    @Test
    void a_valid_needs_both_allowed_and_denied_requests() {
        for (int i = 0; i < 10; i++) {
            ann("Range", "{key:'a'}", OK);
        }
        assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);

        for (int i = 0; i < 10; i++) {
            ann("Range", "{key:'z'}", DENIED);
        }
        assertThat(result().verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_member_that_is_catching_up_may_give_a_token_a_revision_from_before_its_login() {
        node = "n2";
        ann("Put", "{key:'w'}", "auth-revision-old");
        ann("Put", "{key:'w'}", OK);
        assertThat(anomalies()).isEmpty();
        ann("Put", "{key:'w'}", "auth-revision-old");
        assertThat(anomalies()).containsExactly("wrongly-denied");
    }
}
