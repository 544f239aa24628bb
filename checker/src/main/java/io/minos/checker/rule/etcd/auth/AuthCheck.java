package io.minos.checker.rule.etcd.auth;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/** Checks etcd's role-based access control while users, roles, permissions and passwords change. */
public final class AuthCheck implements Check {
    public static final String NAME = "auth";

    /** A VALID needs so many allowed and so many denied requests of the load for which the other outcome was impossible. */
    private static final int DECISIONS_MIN = 10;

    @Override
    public String name() {
        return NAME;
    }

    /**
     * Returns whether the error is the member's decision about a request, so that sending it again would show nothing
     * new. A refusal of root's token passes, because Minos renews it. A login is refused if authentication is off.
     */
    public static boolean isDecision(Action request, String error) {
        return Credentials.of(request) == null
                ? error.endsWith("-not-found")
                : AuthErrors.contains(error) || error.equals("users-and-roles");
    }

    @Override
    public boolean concerns(History history) {
        return !history.operations(AuthCall.class).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "A request is allowed only if its user has the permissions that it needs, and is denied "
                        + "only if one is missing. Logins, users and roles are as the administrator's changes leave them.",
                history);
        List<Operation> calls = history.operations(AuthCall.class);
        AuthStore store = new AuthStore(calls);
        MemberProgress members = MemberProgress.of(history);
        AuthTokens tokens = new AuthTokens(calls, members);
        AuthResponses responses = new AuthResponses(store, ruling);
        AuthDecisions decisions = new AuthDecisions(history, store, members, tokens, ruling);
        AuditRequests audit = new AuditRequests(history);
        for (Operation operation : history.operations()) {
            if (!budget.spend(0, 64)) {
                ruling.unfinished("the time budget ran out at operation #" + operation.index());
                break;
            }
            Credentials caller = Credentials.of(operation.action());
            boolean ofLoad = !audit.add(operation);
            if (operation.action() instanceof AuthCall) {
                responses.check(operation);
            }
            if (caller == null && AuthErrors.DENIED.equals(operation.error())) {
                ruling.anomaly(
                        "wrongly-denied",
                        "#" + operation.index() + " (" + operation.f() + ") was denied to root.",
                        null,
                        operation);
            } else if (caller != null && !operation.f().equals(AuthCall.LOGIN)) {
                tokens.add(operation, caller, ruling);
                decisions.check(operation, caller, ofLoad);
            }
        }
        tokens.checkRefusals(ruling);
        audit.undecided()
                .forEach(
                        request -> ruling.doubt("the audit of " + request.node() + " after its recovery is incomplete, "
                                + "because #" + request.index() + " ended with " + request.error()));
        ruling.fact("membersAudited", audit.members());
        return conclude(ruling, calls, decisions, tokens);
    }

    private static CheckResult conclude(
            Ruling ruling, List<Operation> calls, AuthDecisions decisions, AuthTokens tokens) {
        long changes = calls.stream()
                .filter(call -> call.ok() && call.f().equals(AuthCall.CHANGE))
                .count();
        ruling.fact("allowed", decisions.allowed());
        ruling.fact("denied", decisions.denied());
        ruling.fact("eitherPossible", decisions.undecided());
        ruling.fact("changes", changes);
        ruling.fact("revokedTokensAccepted", tokens.survivors());
        if (Math.min(decisions.allowed(), decisions.denied()) < DECISIONS_MIN) {
            ruling.tooLittleLoad("only " + decisions.allowed() + " allowed and " + decisions.denied()
                    + " denied requests had a single possible outcome, and " + DECISIONS_MIN + " of each are needed");
        }
        return ruling.result(decisions.allowed() + " requests correctly allowed and " + decisions.denied()
                + " rightly denied, across "
                + Quantity.of(changes, "change") + " of users and roles"
                + (tokens.survivors() == 0
                        ? ""
                        : "; excused: "
                                + Quantity.of(tokens.survivors(), "request")
                                + " accepted with a revoked token, by a member that may have "
                                + "skipped the revocation in a snapshot"));
    }
}
