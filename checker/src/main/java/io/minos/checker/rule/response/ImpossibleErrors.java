package io.minos.checker.rule.response;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Effects;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.AuthErrors;
import java.util.Set;

/**
 * Finds errors that etcd gives only to other kinds of request, such as "key not found" in response to {@code Status}.
 * Errors that depend on the cluster's state, its limits or the client's login can hit any request, and
 * {@link RefusalCauses} looks for their causes.
 */
final class ImpossibleErrors {
    private static final String NO_LEASE = "lease-not-found";
    private static final Set<String> OF_REVISIONS = Set.of("compacted", "future-revision");
    private static final Set<String> OF_MEMBERS = Set.of("members", "unsafe-change", "not-promoted");
    private static final Set<String> SPECIFIC = Set.of(
            "compacted",
            "future-revision",
            NO_LEASE,
            "lease-exists",
            "lease-ttl",
            "key-not-found",
            "value-provided",
            "lease-provided",
            "duplicate-key",
            "empty-key",
            "election-no-leader",
            "election-not-leader",
            "session-expired",
            "members",
            "unsafe-change",
            "not-promoted",
            "user-exists",
            "role-exists",
            "role-not-found",
            "role-not-granted",
            "permission-not-granted");

    private ImpossibleErrors() {}

    static void check(History history, Ruling ruling) {
        // Only runs with etcd's client state a protocol. An adapter chooses the names of its errors itself.
        boolean hasFixedErrors = history.run().has("protocol");
        for (Operation operation : history.operations()) {
            String error = operation.error();
            if (error == null || !SPECIFIC.contains(error) || isPossible(operation.action(), error)) {
                continue;
            }
            if (hasFixedErrors
                    || F.ONLY_ETCD.contains(operation.f())
                    || OF_REVISIONS.contains(error) && Told.isOfKeys(operation.action())) {
                String why = OF_REVISIONS.contains(error)
                        ? "names no revision, and was refused with the error " + error
                        : "was refused with the error " + error + ", which such a request cannot cause";
                ruling.anomaly(
                        "wrong-outcome",
                        "#" + operation.index() + " (" + operation.says() + ") " + why + ".",
                        null,
                        operation);
            }
        }
    }

    private static boolean isPossible(Action request, String error) {
        if (request instanceof ApiCall
                || request instanceof Action.Watch
                || request instanceof Action.Other
                || request.effects().subject() == Effects.Subject.OBJECTS) {
            return true; // The first two have checks of their own, and the others are no calls of etcd.
        } else if (request instanceof AuthCall call) {
            boolean namesRevision =
                    call.request().has("revision") || call.request().has("start_revision");
            return AuthErrors.OF_SERVICE.contains(error) || namesRevision && OF_REVISIONS.contains(error);
        }
        return errorsOf(request).contains(error)
                || error.equals("empty-key") && Told.isOfKeys(request) && "".equals(request.firstKey());
    }

    /** {@code LeaseTimeToLive} has none: it reports a missing lease with a TTL of -1 (v3rpc/lease.go). */
    private static Set<String> errorsOf(Action request) {
        if (request instanceof Action.ReadAt
                || request instanceof Action.Compact
                || request instanceof MaintenanceAction.HashKv) {
            return OF_REVISIONS;
        } else if (request instanceof Action.Txn) {
            return Set.of("duplicate-key");
        } else if (request instanceof LeaseAction.Grant) {
            return Set.of("lease-exists", "lease-ttl");
        } else if (request instanceof LeaseAction.Put
                || request instanceof LeaseAction.Revoke
                || request instanceof LeaseAction.KeepAlive
                || request instanceof LockAction.Try) {
            return Set.of(NO_LEASE);
        } else if (request instanceof ElectionAction.Acquire) {
            // It waits with a watch, and a campaign whose key exists proclaims (concurrency/key.go and election.go).
            return Set.of(NO_LEASE, "compacted", "future-revision", "session-expired", "election-not-leader");
        } else if (request instanceof ElectionAction.Proclaim) {
            return Set.of(NO_LEASE, "election-not-leader");
        } else if (request instanceof ElectionAction.Leader) {
            return Set.of("election-no-leader");
        }
        boolean changesMembers = request instanceof Administration.MemberAdd
                || request instanceof Administration.MemberRemove
                || request instanceof Administration.MemberPromote
                || request instanceof MaintenanceAction.MemberUpdate;
        return changesMembers ? OF_MEMBERS : Set.of();
    }
}
