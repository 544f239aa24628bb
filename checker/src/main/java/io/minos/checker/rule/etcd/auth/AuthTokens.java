package io.minos.checker.rule.etcd.auth;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.AuthErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Judges which tokens the members accept. A member may forget a token: simple tokens live in its memory, expire, and
 * are not part of a snapshot. It must not refuse a token between two requests in which it accepts it, nor accept a
 * simple token after it has itself changed the user's password or deleted the user.
 */
final class AuthTokens {
    private static final Set<String> REVOKING = Set.of("UserChangePassword", "UserDelete");

    private final MemberProgress members;
    private final Map<String, Operation> logins = new HashMap<>();
    private final Map<String, List<Operation>> revocations = new HashMap<>();
    /** The requests with each token at each member. */
    private final Map<List<String>, List<Operation>> uses = new LinkedHashMap<>();

    private long survivors;

    /** @param calls the history's {@link AuthCall}s */
    AuthTokens(List<Operation> calls, MemberProgress members) {
        this.members = members;
        for (Operation operation : calls) {
            AuthCall call = (AuthCall) operation.action();
            if (call.response() != null && operation.f().equals(AuthCall.LOGIN)) {
                logins.putIfAbsent(call.response().path("token").asText(), operation);
            } else if (operation.ok() && REVOKING.contains(call.rpc())) {
                revocations
                        .computeIfAbsent(call.user(), absent -> new ArrayList<>())
                        .add(operation);
            }
        }
    }

    /** Returns the login that gave out the token. */
    Optional<Operation> login(Credentials credentials) {
        return credentials.token().isEmpty() ? Optional.empty() : Optional.ofNullable(logins.get(credentials.token()));
    }

    /** Takes the requests in the order of their invocations. */
    void add(Operation request, Credentials credentials, Ruling ruling) {
        if (credentials.token().isEmpty()) {
            if (AuthErrors.INVALID_TOKEN.equals(request.error())) {
                ruling.anomaly(
                        "token-refused",
                        "#" + request.index() + " had no token, and was refused for an invalid one.",
                        null,
                        request);
            }
            return;
        }
        uses.computeIfAbsent(List.of(credentials.token(), String.valueOf(request.node())), absent -> new ArrayList<>())
                .add(request);
        Optional<Operation> login = login(credentials);
        if (accepted(request) && login.isEmpty()) {
            ruling.anomaly(
                    "unknown-token",
                    "#" + request.index() + " was accepted with a token that no login issued.",
                    null,
                    request);
        } else if (accepted(request) && !credentials.isSigned()) {
            revoked(request, credentials, login.get(), ruling);
        }
    }

    /** Not every version of etcd looks at the token of a request about a lease. */
    private static boolean accepted(Operation request) {
        String rpc = request.action() instanceof ApiCall call ? call.rpc() : ((AuthCall) request.action()).rpc();
        return request.ok() && !rpc.startsWith("Lease");
    }

    private void revoked(Operation request, Credentials credentials, Operation login, Ruling ruling) {
        List<Operation> since = revocations.getOrDefault(credentials.user(), List.of()).stream()
                .filter(change -> change.index() > login.completed() && change.completed() < request.index())
                .toList();
        Optional<Operation> applied = since.stream()
                .filter(change ->
                        Objects.equals(change.node(), request.node()) && !members.mayRestart(change.index(), request))
                .findFirst();
        if (applied.isPresent()) {
            ruling.anomaly(
                    "revoked-token",
                    request.node() + " accepted a token of " + credentials.user() + " in #" + request.index()
                            + ", after it had revoked the user's tokens in #"
                            + applied.get().index() + ".",
                    null,
                    login,
                    applied.get(),
                    request);
        } else if (since.stream().anyMatch(change -> change.completed() < members.appliedBefore(request))) {
            survivors++;
        }
    }

    /** Returns how many requests were accepted with a revoked token by a member that may have skipped the revocation. */
    long survivors() {
        return survivors;
    }

    /** Reports each token that a member refused between two requests in which it accepted it. */
    void checkRefusals(Ruling ruling) {
        for (List<Operation> requests : uses.values()) {
            for (Operation refused : requests.stream()
                    .filter(request -> AuthErrors.INVALID_TOKEN.equals(request.error()))
                    .toList()) {
                Optional<Operation> before = requests.stream()
                        .filter(request -> accepted(request) && request.completed() < refused.index())
                        .reduce((earlier, later) -> later);
                Optional<Operation> after = requests.stream()
                        .filter(request -> accepted(request) && request.index() > refused.completed())
                        .findFirst();
                if (before.isPresent()
                        && after.isPresent()
                        && !members.mayRestart(before.get().index(), after.get())) {
                    ruling.anomaly(
                            "token-refused",
                            refused.node() + " refused a token in #" + refused.index()
                                    + " that it accepted before and afterwards.",
                            null,
                            before.get(),
                            refused,
                            after.get());
                }
            }
        }
    }
}
