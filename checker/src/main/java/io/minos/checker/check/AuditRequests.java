package io.minos.checker.check;

import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Follows the audit of each member's access control, which Minos sends in the recovery phase. Older histories have none. */
final class AuditRequests {
    private final long from;
    private final long until;
    /** The last request of the audit at each member. A request is repeated until it is decided. */
    private final Map<String, Operation> last = new TreeMap<>();

    AuditRequests(History history) {
        from = history.phaseIndex("recovery").orElse(Long.MAX_VALUE);
        until = history.notes(F.PHASE).stream().mapToLong(Event::index).filter(index -> index > from).findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Takes the operations in the order of their invocations, and returns whether this one belongs to the audit. */
    boolean add(Operation operation) {
        boolean belongs = operation.index() > from && operation.index() < until
                && (Credentials.of(operation.action()) != null || operation.action() instanceof AuthCall);
        if (belongs) {
            last.put(String.valueOf(operation.node()), operation);
        }
        return belongs;
    }

    /** Returns how many members were audited, wholly or in part. */
    long members() {
        return last.size();
    }

    /** Returns the requests at which a member's audit was given up. */
    List<Operation> undecided() {
        return last.values().stream()
                .filter(request -> !request.ok() && !AuthCheck.isDecision(request.action(), String.valueOf(request.error()))).toList();
    }
}
