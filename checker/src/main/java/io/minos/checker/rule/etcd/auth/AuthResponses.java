package io.minos.checker.rule.etcd.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.rule.etcd.auth.AuthStore.Fact;
import io.minos.checker.rule.etcd.auth.AuthStore.Membership;
import io.minos.checker.rule.etcd.auth.AuthStore.Permission;
import io.minos.checker.rule.etcd.auth.AuthStore.Role;
import io.minos.checker.rule.etcd.auth.AuthStore.User;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges the responses and errors of the Auth service by the users and roles that are possible during each call. */
public final class AuthResponses {
    /** The call succeeds only if the fact has a value that meets the condition, and otherwise fails with the error. */
    private record Precondition(Fact fact, Predicate<String> condition, String error) {}

    private final AuthStore store;
    private final Ruling ruling;

    AuthResponses(AuthStore store, Ruling ruling) {
        this.store = store;
        this.ruling = ruling;
    }

    void check(Operation operation) {
        AuthCall call = (AuthCall) operation.action();
        List<Precondition> preconditions = preconditions(call);
        if (operation.ok()) {
            preconditions.stream()
                    .filter(needed -> values(needed.fact(), operation).noneMatch(needed.condition()))
                    .findFirst()
                    .ifPresent(unmet -> report(
                            "wrong-success",
                            operation,
                            unmet.fact(),
                            "succeeded, but had to fail with " + unmet.error()));
            contents(operation, call);
        } else if (AuthErrors.OF_SERVICE.contains(String.valueOf(operation.error()))
                && !callerMayBeMissing(operation, call)) {
            List<Precondition> causes = preconditions.stream()
                    .filter(needed -> needed.error().equals(operation.error()))
                    .toList();
            if (causes.stream()
                    .allMatch(needed -> values(needed.fact(), operation).allMatch(needed.condition()))) {
                report(
                        "wrong-error",
                        operation,
                        causes.isEmpty()
                                ? new AuthStore.Enabled()
                                : causes.get(0).fact(),
                        "failed with " + operation.error() + ", which no possible state of users and roles explains");
            }
        }
    }

    /** etcd also answers "user name not found" if it is the caller who does not exist. */
    private boolean callerMayBeMissing(Operation operation, AuthCall call) {
        return call.as() != null
                && "user-not-found".equals(operation.error())
                && values(new User(call.as().user()), operation).anyMatch(AuthStore.ABSENT::equals);
    }

    private static List<Precondition> preconditions(AuthCall call) {
        Predicate<String> absent = AuthStore.ABSENT::equals;
        Precondition user = new Precondition(new User(call.user()), absent.negate(), "user-not-found");
        Precondition role = new Precondition(new Role(call.role()), absent.negate(), "role-not-found");
        return switch (call.rpc()) {
            case "Authenticate" ->
                List.of(new Precondition(user.fact(), AuthStore.password(call.request())::equals, "login-failed"));
            case "UserAdd" -> List.of(new Precondition(user.fact(), absent, "user-exists"));
            case "RoleAdd" -> List.of(new Precondition(role.fact(), absent, "role-exists"));
            case "UserGet", "UserDelete", "UserChangePassword" -> List.of(user);
            case "RoleGet", "RoleDelete", "RoleGrantPermission" -> List.of(role);
            case "UserGrantRole" -> call.role().equals(AuthCall.ROOT) ? List.of(user) : List.of(user, role);
            case "UserRevokeRole" ->
                List.of(
                        user,
                        new Precondition(
                                new Membership(call.user(), call.role()), absent.negate(), "role-not-granted"));
            case "RoleRevokePermission" ->
                List.of(
                        role,
                        new Precondition(
                                new Permission(call.role(), AuthStore.range(call.request())),
                                absent.negate(),
                                "permission-not-granted"));
            default -> List.of();
        };
    }

    private void contents(Operation operation, AuthCall call) {
        JsonNode response = Objects.requireNonNull(call.response());
        switch (call.rpc()) {
            case "Authenticate" -> {
                if (response.path("token").asText().isEmpty()) {
                    ruling.anomaly(ViolationExcuses.inexcusable(
                            "wrong-response",
                            "The login #" + operation.index() + " succeeded without a token.",
                            operation));
                }
            }
            case "UserList" ->
                list(operation, response.path("users"), name -> new User(name.asText()), store.all(User.class));
            case "RoleList" ->
                list(operation, response.path("roles"), name -> new Role(name.asText()), store.all(Role.class));
            case "UserGet" ->
                list(
                        operation,
                        response.path("roles"),
                        role -> new Membership(call.user(), role.asText()),
                        store.memberships(call.user()).stream());
            case "RoleGet" -> {
                // The versions of etcd differ in what they list for the role root.
                if (!call.role().equals(AuthCall.ROOT)) {
                    list(
                            operation,
                            response.path("perm"),
                            permission -> new Permission(call.role(), AuthStore.range(permission)),
                            store.permissions(call.role()).stream());
                }
            }
            default -> {}
        }
    }

    /** @param candidates everything that the list can ever have had */
    private void list(
            Operation operation,
            JsonNode elements,
            Function<JsonNode, Fact> toFact,
            Stream<? extends Fact> candidates) {
        Map<Fact, JsonNode> listed = new LinkedHashMap<>();
        for (JsonNode element : elements) {
            Fact fact = toFact.apply(element);
            Predicate<String> shown = fact instanceof Permission
                    ? AuthStore.type(element)::equals
                    : value -> !value.equals(AuthStore.ABSENT);
            if (listed.put(fact, element) != null) {
                inexcusable(operation, "lists " + words(fact) + " twice");
            } else if (values(fact, operation).noneMatch(shown)
                    && store.of(fact).writersAt(operation.completed()).findAny().isEmpty()) {
                inexcusable(operation, "lists " + words(fact) + ", which is not possible then");
            } else if (values(fact, operation).noneMatch(shown)) {
                report(
                        "wrong-response",
                        operation,
                        fact,
                        "lists " + words(fact) + (fact instanceof Permission ? " as " + AuthStore.type(element) : "")
                                + ", which is not possible then");
            }
        }
        Optional<? extends Fact> missing = candidates
                .filter(fact ->
                        !listed.containsKey(fact) && values(fact, operation).noneMatch(AuthStore.ABSENT::equals))
                .findFirst();
        missing.ifPresent(fact -> report("wrong-response", operation, fact, "does not list " + words(fact)));
    }

    private Stream<String> values(Fact fact, Operation during) {
        return store.of(fact).until(during, during.index()).stream();
    }

    private static String words(Fact fact) {
        if (fact instanceof Permission permission) {
            return "the permission on " + ByteText.escape(permission.range().toString());
        } else if (fact instanceof Membership membership) {
            return "the role " + membership.role();
        }
        return fact instanceof User user ? "the user " + user.name() : "the role " + ((Role) fact).name();
    }

    private void inexcusable(Operation operation, String what) {
        ruling.anomaly(ViolationExcuses.inexcusable(
                "wrong-response",
                "#" + operation.index() + " (" + ((AuthCall) operation.action()).rpc() + ") " + what + ".",
                operation));
    }

    private void report(String kind, Operation operation, Fact fact, String what) {
        List<Operation> shown =
                new ArrayList<>(store.of(fact).writersAt(operation.index() - 1).toList());
        shown.add(operation);
        ruling.anomaly(
                kind,
                "#" + operation.index() + " (" + ((AuthCall) operation.action()).rpc() + ") " + what + ".",
                null,
                shown.toArray(Operation[]::new));
    }
}
