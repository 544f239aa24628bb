package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.AuthErrors;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Follows the audit of each member's access control, which Minos sends in the recovery phase. Older histories have none. */
final class AuditRequests {
    private final long from;
    private final long until;
    /** The last request of the audit at each member. A request is repeated until it is decided. */
    private final Map<String, Operation> last = new TreeMap<>();
    /** The last request that each member refused for its token, without looking at its permissions. */
    private final Map<String, Operation> refusedTokens = new TreeMap<>();
    /** The members that allowed or denied a request with a token. */
    private final Set<String> acceptingTokens = new HashSet<>();

    AuditRequests(History history) {
        from = history.phaseIndex("recovery").orElse(Long.MAX_VALUE);
        until = history.notes(F.PHASE).stream()
                .mapToLong(Event::index)
                .filter(index -> index > from)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Takes the operations in the order of their invocations, and returns whether this one belongs to the audit. */
    boolean add(Operation operation) {
        boolean belongs = operation.index() > from
                && operation.index() < until
                && (Credentials.of(operation.action()) != null || operation.action() instanceof AuthCall);
        if (belongs) {
            last.put(String.valueOf(operation.node()), operation);
            addToken(operation);
        }
        return belongs;
    }

    private void addToken(Operation request) {
        Credentials caller = Credentials.of(request.action());
        if (caller == null || caller.token().isEmpty()) {
            return;
        }
        if (request.ok() || AuthErrors.DENIED.equals(request.error())) {
            acceptingTokens.add(String.valueOf(request.node()));
        } else if (AuthErrors.INVALID_TOKEN.equals(request.error())
                || AuthErrors.OLD_REVISION.equals(request.error())) {
            refusedTokens.put(String.valueOf(request.node()), request);
        }
    }

    /** Returns how many members were audited, wholly or in part. */
    long members() {
        return last.size();
    }

    /** Returns a request for each audit that was given up, or whose member refused all the tokens that it had just issued. */
    List<Operation> undecided() {
        Map<String, Operation> undecided = new TreeMap<>(refusedTokens);
        undecided.keySet().removeAll(acceptingTokens);
        last.forEach((member, request) -> {
            if (!request.ok() && !AuthCheck.isDecision(request.action(), String.valueOf(request.error()))) {
                undecided.put(member, request);
            }
        });
        return List.copyOf(undecided.values());
    }
}
