package io.minos.checker.rule.etcd.auth;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges whether each request of a user was rightly allowed or denied, by the rights that are possible during it. */
public final class AuthDecisions {
    /** These errors tell something about users and roles, so they are only for callers with permission. */
    private static final Set<String> REVEALING =
            Set.of("user-exists", "role-exists", "role-not-found", "role-not-granted", "permission-not-granted");

    private static final int CHANGES_SHOWN = 6;

    private record BoundKey(String user, UserRights.Bound bound) {}

    private final AuthStore store;
    private final MemberProgress members;
    private final AuthTokens tokens;
    private final RequiredRights required;
    private final Ruling ruling;
    private final Map<BoundKey, UserRights> bounds = new HashMap<>();
    private long allowed;
    private long denied;
    private long undecided;

    AuthDecisions(History history, AuthStore store, MemberProgress members, AuthTokens tokens, Ruling ruling) {
        this.store = store;
        this.members = members;
        this.tokens = tokens;
        this.required = new RequiredRights(history);
        this.ruling = ruling;
    }

    /** Returns how many requests were allowed, and no possible state would have explained a denial. */
    long allowed() {
        return allowed;
    }

    /** Returns how many requests were denied, and no possible state would have explained a success. */
    long denied() {
        return denied;
    }

    /** Returns how many requests were allowed or denied where both were possible. */
    long undecided() {
        return undecided;
    }

    /** @param counted whether a correct decision counts as evidence */
    void check(Operation request, Credentials caller, boolean counted) {
        String error = String.valueOf(request.error());
        boolean wasAllowed = request.ok()
                || REVEALING.contains(error)
                || error.equals("key-not-found") && request.f().equals(ApiCall.PUT);
        if (error.equals(AuthErrors.OLD_REVISION)) {
            checkOldRevision(request, caller);
        } else if (error.equals(AuthErrors.NO_USER) && !caller.isAnonymous()) {
            ruling.anomaly(
                    "wrongly-denied",
                    "#" + request.index() + " was sent " + caller + ", and was refused for having no user.",
                    null,
                    request);
        } else if (wasAllowed || error.equals(AuthErrors.DENIED) || error.equals(AuthErrors.NO_USER)) {
            checkDecision(request, caller, wasAllowed, counted);
        }
    }

    private void checkDecision(Operation request, Credentials caller, boolean wasAllowed, boolean counted) {
        long from = request.action().serializable() ? localState(request, caller) : request.index();
        List<RequiredRight> rights = required.of(request, from);
        NavigableSet<Long> states = store.states(from, request);
        boolean mayAllow = states.stream()
                .anyMatch(index ->
                        missing(rights, bound(request, caller, index, true)).isEmpty());
        boolean mayDeny = states.stream()
                .anyMatch(index -> !rights.stream().allMatch(bound(request, caller, index, false)::permit));
        if (wasAllowed && !mayAllow) {
            reportAllowed(request, caller, rights, states);
        } else if (!wasAllowed && !mayDeny) {
            String summary = "#" + request.index() + " (" + request.f() + ") " + caller + " was denied by "
                    + request.node() + ", although the user had every permission that it needs.";
            report(
                    "wrongly-denied",
                    summary,
                    request,
                    caller,
                    states.first(),
                    bound(request, caller, states.first(), false),
                    null);
        } else if (counted) {
            count(wasAllowed, mayAllow && mayDeny);
        }
    }

    private void count(boolean wasAllowed, boolean eitherPossible) {
        if (eitherPossible) {
            undecided++;
        } else if (wasAllowed) {
            allowed++;
        } else {
            denied++;
        }
    }

    /** A member knows a simple token only after it has applied the login, and so all that completed before that. */
    private long localState(Operation request, Credentials caller) {
        long login = caller.isSigned()
                ? 0
                : tokens.login(caller).map(Operation::index).orElse(0L);
        return Math.max(login, members.appliedBefore(request));
    }

    /**
     * A signed token has its login's revision of the auth store. A simple token or a certificate gets the member's,
     * which a member that is catching up reads before it waits for the login (auth/store.go, authInfoFromToken).
     */
    private void checkOldRevision(Operation request, Credentials caller) {
        long local = members.appliedBefore(request);
        long from = caller.isSigned()
                ? Math.min(local, tokens.login(caller).map(Operation::index).orElse(0L))
                : local;
        if (!store.mayChange(from, request)) {
            ruling.anomaly(
                    "wrongly-denied",
                    "#" + request.index() + " was refused for an old revision of the auth store, but no "
                            + "user or role can have changed since " + request.node() + " identified the caller.",
                    null,
                    request);
        }
    }

    private UserRights bound(Operation request, Credentials caller, long index, boolean upper) {
        long ignored = request.ok() && request.f().equals(AuthCall.CHANGE) ? request.index() : PossibleValues.NONE;
        return bounds.computeIfAbsent(
                new BoundKey(caller.user(), new UserRights.Bound(store, index, ignored, upper)),
                key -> UserRights.of(key.user(), key.bound()));
    }

    private static List<RequiredRight> missing(List<RequiredRight> rights, UserRights held) {
        return rights.stream()
                .filter(right -> right.certain() && !held.permit(right))
                .toList();
    }

    /** Reports the state that comes closest to allowing the request, and prefers one in which a known bug would allow it. */
    private void reportAllowed(
            Operation request, Credentials caller, List<RequiredRight> rights, NavigableSet<Long> states) {
        Comparator<List<RequiredRight>> closest = Comparator.<List<RequiredRight>, Boolean>comparing(
                        lacking -> lacking.stream().anyMatch(right -> right.shape() == null))
                .thenComparing(List::size);
        long state = states.stream()
                .min(Comparator.comparing(index -> missing(rights, bound(request, caller, index, true)), closest))
                .orElseThrow();
        UserRights held = bound(request, caller, state, true);
        RequiredRight lacking = missing(rights, held).stream()
                .min(Comparator.comparing(right -> right.shape() != null))
                .orElseThrow();
        String summary = "#" + request.index() + " (" + request.f() + ") " + caller + " was allowed by "
                + request.node() + ", although it needs " + lacking + ".";
        report("unauthorized", summary, request, caller, state, held, lacking.shape());
    }

    private void report(
            String kind,
            String summary,
            Operation request,
            Credentials caller,
            long state,
            UserRights held,
            @Nullable String shape) {
        List<Operation> shown = Stream.concat(
                        store.changesBehind(caller.user(), state).stream().limit(CHANGES_SHOWN), Stream.of(request))
                .distinct()
                .sorted(Comparator.comparingLong(Operation::index))
                .toList();
        List<String> steps = new ArrayList<>(
                shown.stream().map(operation -> operation.describe() + ".").toList());
        if (!caller.isAnonymous()) {
            steps.add("The rights of " + caller.user() + " were then "
                    + (kind.equals("unauthorized") ? "at most: " : "at least: ") + held + ".");
        }
        ruling.anomaly(new Anomaly(
                        kind,
                        summary,
                        null,
                        shown.stream().map(Operation::index).toList(),
                        steps)
                .shaped(shape)
                .with(new Impossible(request.index(), null, null)));
    }
}
