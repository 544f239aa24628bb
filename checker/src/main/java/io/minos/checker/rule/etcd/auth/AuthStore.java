package io.minos.checker.rule.etcd.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The users, roles and permissions that a cluster can have had at each index of a history. Each fact about them is a
 * register of its own. That admits more states than there can have been, so what is impossible here is impossible.
 */
final class AuthStore {
    /** The value of a fact that does not hold. No password and no type of permission is written so. */
    static final String ABSENT = "";

    static final String PRESENT = "present";

    /** Something about users and roles that has a value at each time. */
    sealed interface Fact {}

    /** Whether authentication is on. */
    record Enabled() implements Fact {}

    /** Its value is the user's {@link #password}. */
    record User(String name) implements Fact {}

    record Role(String name) implements Fact {}

    record Membership(String user, String role) implements Fact {}

    /** Its value is {@code READ}, {@code WRITE} or {@code READWRITE}. */
    record Permission(String role, KeyRange range) implements Fact {}

    private static final PossibleValues<String> NEVER_WRITTEN = new PossibleValues<>(ABSENT, List.of());

    private final Map<Fact, PossibleValues<String>> facts = new LinkedHashMap<>();
    private final Map<String, Set<Membership>> membershipsOfUser = new HashMap<>();
    private final Map<String, Set<Membership>> membershipsOfRole = new HashMap<>();
    private final Map<String, Set<Permission>> permissionsOfRole = new HashMap<>();
    private final NavigableSet<Long> boundaries = new TreeSet<>(Set.of(-1L));
    private final PossibleValues<Long> lastChange;

    /** @param calls the history's {@link AuthCall}s */
    AuthStore(List<Operation> calls) {
        List<Operation> changes = calls.stream()
                .filter(operation -> operation.f().equals(AuthCall.CHANGE))
                .filter(operation -> !operation.failed() || foundNothingToDelete(operation))
                .toList();
        changes.forEach(change -> index((AuthCall) change.action()));
        Map<Fact, List<PossibleValues.Write<String>>> writes = new LinkedHashMap<>();
        List<PossibleValues.Write<Long>> effective = new ArrayList<>();
        for (Operation change : changes) {
            AuthCall call = (AuthCall) change.action();
            if (change.indefinite()
                    && call.as() != null
                    && !isEverRoot(call.as().user())) {
                continue;
            }
            effects(call)
                    .forEach((fact, value) -> writes.computeIfAbsent(fact, absent -> new ArrayList<>())
                            .add(new PossibleValues.Write<>(change, value, !change.indefinite())));
            boundaries.addAll(List.of(change.index(), change.completed()));
            effective.add(new PossibleValues.Write<>(change, change.index(), !change.indefinite()));
        }
        writes.forEach((fact, ofFact) -> facts.put(fact, new PossibleValues<>(ABSENT, ofFact)));
        lastChange = new PossibleValues<>(-1L, effective);
    }

    /** A deletion that finds nothing leaves the same state as one that succeeds. */
    private static boolean foundNothingToDelete(Operation operation) {
        AuthCall call = (AuthCall) operation.action();
        return call.as() == null
                && (call.rpc().equals("UserDelete") && "user-not-found".equals(operation.error())
                        || call.rpc().equals("RoleDelete") && "role-not-found".equals(operation.error()));
    }

    private void index(AuthCall call) {
        if (call.rpc().equals("UserGrantRole")) {
            Membership membership = new Membership(call.user(), call.role());
            membershipsOfUser
                    .computeIfAbsent(call.user(), absent -> new LinkedHashSet<>())
                    .add(membership);
            membershipsOfRole
                    .computeIfAbsent(call.role(), absent -> new LinkedHashSet<>())
                    .add(membership);
        } else if (call.rpc().equals("RoleGrantPermission")) {
            permissionsOfRole
                    .computeIfAbsent(call.role(), absent -> new LinkedHashSet<>())
                    .add(new Permission(call.role(), range(call.request().path("perm"))));
        }
    }

    private boolean isEverRoot(String user) {
        return memberships(user).contains(new Membership(user, AuthCall.ROOT));
    }

    private Map<Fact, String> effects(AuthCall call) {
        JsonNode request = call.request();
        return switch (call.rpc()) {
            case "AuthEnable" -> Map.of(new Enabled(), PRESENT);
            case "AuthDisable" -> Map.of(new Enabled(), ABSENT);
            case "UserAdd", "UserChangePassword" -> Map.of(new User(call.user()), password(request));
            case "UserDelete" ->
                removing(Stream.concat(Stream.of(new User(call.user())), memberships(call.user()).stream()));
            case "UserGrantRole" -> Map.of(new Membership(call.user(), call.role()), PRESENT);
            case "UserRevokeRole" -> Map.of(new Membership(call.user(), call.role()), ABSENT);
            case "RoleAdd" -> Map.of(new Role(call.role()), PRESENT);
            case "RoleDelete" ->
                removing(Stream.of(
                                Set.of(new Role(call.role())),
                                permissions(call.role()),
                                membershipsOfRole.getOrDefault(call.role(), Set.of()))
                        .flatMap(Set::stream));
            case "RoleGrantPermission" ->
                Map.of(new Permission(call.role(), range(request.path("perm"))), type(request.path("perm")));
            case "RoleRevokePermission" -> Map.of(new Permission(call.role(), range(request)), ABSENT);
            default -> Map.of();
        };
    }

    private static Map<Fact, String> removing(Stream<? extends Fact> facts) {
        Map<Fact, String> removed = new LinkedHashMap<>();
        facts.forEach(fact -> removed.put(fact, ABSENT));
        return removed;
    }

    /** Returns the value that a user has for the password in this request. */
    static String password(JsonNode request) {
        return request.path("options").path("no_password").asBoolean()
                ? PRESENT
                : "password " + request.path("password").asText();
    }

    static KeyRange range(JsonNode message) {
        return new KeyRange(
                ByteText.expand(message.path("key").asText()),
                ByteText.expand(message.path("range_end").asText()));
    }

    static String type(JsonNode permission) {
        return permission.path("permType").asText("READ");
    }

    PossibleValues<String> of(Fact fact) {
        return facts.getOrDefault(fact, NEVER_WRITTEN);
    }

    /** Returns all facts of a kind that were ever written. */
    <F extends Fact> Stream<F> all(Class<F> kind) {
        return facts.keySet().stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Returns the memberships that the user can ever have had. */
    Set<Membership> memberships(String user) {
        return membershipsOfUser.getOrDefault(user, Set.of());
    }

    /** Returns the permissions that the role can ever have had. */
    Set<Permission> permissions(String role) {
        return permissionsOfRole.getOrDefault(role, Set.of());
    }

    /** Returns an index for each state from an index until an operation completes, the newest first. */
    NavigableSet<Long> states(long from, Operation until) {
        return boundaries
                .subSet(boundaries.floor(from), true, until.completed(), false)
                .descendingSet();
    }

    /** Returns whether a change can have taken effect between an index and an operation's completion. */
    boolean mayChange(long from, Operation until) {
        return lastChange.until(until, from).size() > 1;
    }

    /** Returns the changes that decide the rights of a user at an index, the newest first. */
    List<Operation> changesBehind(String user, long index) {
        Stream<Fact> ofRoles = memberships(user).stream()
                .flatMap(membership ->
                        of(membership).at(index, PossibleValues.NONE).contains(PRESENT)
                                ? Stream.concat(Stream.of(membership), permissions(membership.role()).stream())
                                : Stream.of(membership));
        return Stream.concat(Stream.of(new User(user)), ofRoles)
                .flatMap(fact -> of(fact).writersAt(index))
                .distinct()
                .sorted(Comparator.comparingLong(Operation::index).reversed())
                .toList();
    }
}
