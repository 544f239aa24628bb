package io.minos.checker.rule.response;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.LeaseAction;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImpossibleErrorsTest {
    private static final Action LEADER = new ElectionAction.Leader("e", null);
    private static final Action USER_GET =
            new AuthCall("UserGet", JsonNodeFactory.instance.objectNode().put("name", "u"), null, null);

    private static List<String> byEtcd(Action request, String error) {
        return new Script().run("protocol", "gRPC").failed(1, request, error).anomalies(new Responses());
    }

    @Test
    void an_error_of_another_kind_of_request_is_a_violation() {
        assertThat(List.of(
                        byEtcd(LEADER, "key-not-found"),
                        byEtcd(USER_GET, "compacted"),
                        byEtcd(new Action.Read("k"), "lease-not-found"),
                        byEtcd(new LeaseAction.TimeToLive(1, true, 0, 0, null), "lease-not-found")))
                .containsOnly(List.of("wrong-outcome"));
    }

    @Test
    void a_request_may_get_its_own_errors_and_those_of_the_cluster() {
        assertThat(List.of(
                        byEtcd(LEADER, "election-no-leader"),
                        byEtcd(LEADER, "no-leader"),
                        byEtcd(USER_GET, "user-not-found"),
                        byEtcd(new LeaseAction.Revoke(1), "lease-not-found")))
                .containsOnly(List.of());
    }

    @Test
    void an_adapter_may_name_its_errors_as_it_likes() {
        assertThat(new Script().failed(1, new Action.Read("k"), "key-not-found").anomalies(new Responses()))
                .isEmpty();
    }
}
