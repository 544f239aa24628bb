package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The mutations of an {@link AuthCall}, and of the credentials and the outcome of a user's {@link ApiCall}. */
final class AuthCallRules {
    private static final Map<String, String> LISTS =
            Map.of("UserList", "users", "RoleList", "roles", "UserGet", "roles", "RoleGet", "perm");
    private static final Map<String, String> ERRORS = Map.of(
            "Authenticate",
            "login-failed",
            "UserAdd",
            "user-exists",
            "RoleAdd",
            "role-exists",
            "UserGet",
            "user-not-found",
            "RoleGet",
            "role-not-found",
            "UserRevokeRole",
            "role-not-granted",
            "RoleRevokePermission",
            "permission-not-granted");

    private final List<Operation> changes;

    AuthCallRules(History history) {
        changes = history.operations(AuthCall.class).stream()
                .filter(operation -> operation.f().equals(AuthCall.CHANGE) && !operation.failed())
                .toList();
    }

    /** Returns nothing if the field is another rule's business. */
    Optional<List<HistoryMutation>> mutations(FieldSite site) {
        if (site.field().startsWith("Credentials.")) {
            return Optional.of(KeyValueRules.byType(site));
        } else if (site.operation().action() instanceof AuthCall call) {
            return Optional.of(mutations(site, call));
        }
        boolean isUsersRead = site.operation().action() instanceof ApiCall call
                && call.as() != null
                && call.rpc().equals("Range")
                && !call.request().has("range_end")
                && !call.serializable();
        return isUsersRead && site.field().equals("Event.type") && isSettled(site.operation())
                ? Optional.of(List.of(site.refused("permission-denied"), site.refused("user-name-empty")))
                : Optional.empty();
    }

    private List<HistoryMutation> mutations(FieldSite site, AuthCall call) {
        return switch (site.field()) {
            case "AuthCall.rpc" -> List.of(site.to("changed", call.rpc().equals("UserList") ? "RoleList" : "UserList"));
            case "AuthCall.request" ->
                List.of(site.to("changed", call.request().<ObjectNode>deepCopy().put("name", KeyValueRules.CHANGED)));
            case "AuthCall.response" -> ofResponse(site, call);
            case "Event.type" -> refusals(site, call);
            default -> List.of();
        };
    }

    private List<HistoryMutation> refusals(FieldSite site, AuthCall call) {
        List<HistoryMutation> refusals = new ArrayList<>();
        boolean isSettled = isSettled(site.operation());
        if (call.as() == null || isSettled && call.f().equals(AuthCall.GET)) {
            refusals.add(site.refused("permission-denied"));
        }
        if (isSettled && ERRORS.containsKey(call.rpc())) {
            refusals.add(site.refused(ERRORS.get(call.rpc())));
        }
        return refusals;
    }

    private List<HistoryMutation> ofResponse(FieldSite site, AuthCall call) {
        JsonNode response = Objects.requireNonNull(call.response());
        if (call.f().equals(AuthCall.LOGIN)) {
            return List.of(
                    site.to("token dropped", response.<ObjectNode>deepCopy().without("token")));
        }
        String field = LISTS.get(call.rpc());
        if (field == null
                || call.role().equals(AuthCall.ROOT)
                || response.path(field).isEmpty()) {
            return List.of();
        }
        JsonNode first = response.get(field).get(0);
        List<HistoryMutation> mutations = new ArrayList<>(List.of(
                edit(site, response, field, "duplicated", list -> list.add(first)),
                edit(
                        site,
                        response,
                        field,
                        "phantom",
                        list -> list.add(
                                first.isObject()
                                        ? list.objectNode().put("key", KeyValueRules.CHANGED)
                                        : list.textNode(KeyValueRules.CHANGED)))));
        if (isSettled(site.operation())) {
            mutations.add(edit(site, response, field, "dropped", list -> list.remove(0)));
            if (first.isObject()) {
                mutations.add(edit(
                        site,
                        response,
                        field,
                        "type changed",
                        list -> ((ObjectNode) list.get(0)).put("permType", first.has("permType") ? "READ" : "WRITE")));
            }
        }
        return mutations;
    }

    private static HistoryMutation edit(
            FieldSite site, JsonNode response, String field, String what, Consumer<ArrayNode> change) {
        ObjectNode copy = response.deepCopy();
        change.accept((ArrayNode) copy.get(field));
        return site.to(field + " " + what, copy);
    }

    /** Returns whether no other change of users and roles can take effect during the operation. */
    private boolean isSettled(Operation operation) {
        return changes.stream()
                .noneMatch(change -> change.index() != operation.index()
                        && change.index() < operation.completed()
                        && change.completed() > operation.index());
    }
}
