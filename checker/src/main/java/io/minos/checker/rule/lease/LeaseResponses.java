package io.minos.checker.rule.lease;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the ids and the times to live in the responses about leases. */
public final class LeaseResponses {
    private LeaseResponses() {}

    public static void check(History history, Ruling ruling) {
        Leases leases = Leases.of(history);
        leases.all().forEach(lease -> timesToLive(lease, ruling));
        usesAfterEnd(history, ruling);
        // A history without a grant uses leases that were granted outside it.
        if (!history.isWhole() || history.operations(LeaseAction.Grant.class).isEmpty()) return;
        for (Operation operation : history.operations(LeaseAction.class, LockAction.Try.class)) {
            long id = operation.ok() ? existingLease(operation) : 0;
            if (id != 0 && !wasRequested(leases.byId(id), operation)) {
                ruling.anomaly(ViolationExcuses.inexcusable(
                        "never-granted",
                        "Lease " + id + " was never granted, but #" + operation.index() + " succeeded with it.",
                        operation));
            }
            if (id != 0 && Changes.leases(operation) && Guarantees.of(history).hasLinearizableReads()) {
                afterRevocation(operation, leases.byId(id), ruling);
            }
        }
    }

    /** Once a response has shown that a lease has ended, no later request may succeed with it. */
    static void usesAfterEnd(History history, Ruling ruling) {
        // Other stores may take a second revocation for a success.
        boolean declared = history.run()
                .path(Shapes.DRAWN)
                .valueStream()
                .anyMatch(word -> word.asText().equals(Shape.ENDED_LEASES.toString()));
        if (!declared || !Guarantees.of(history).hasLinearizableReads()) return;
        for (Operation use : history.operations(LeaseAction.class, LockAction.Try.class)) {
            // Any member may answer a query from its own state.
            if (!use.ok() || use.action() instanceof LeaseAction.TimeToLive) continue;
            Lease lease = Leases.of(history).byId(existingLease(use));
            if (lease == null || lease.ttlSeconds() == 0 || lease.until() < use.completed()) continue;
            ends(lease, use)
                    .filter(end -> lease.grants.get(0).completed() < end.index() && end.completed() < use.index())
                    .findFirst()
                    .ifPresent(end -> ruling.anomaly(
                            "used-after-end",
                            "#" + use.index() + " (" + use.says() + ") succeeded after #" + end.index()
                                    + " had shown that lease " + lease.id + " has ended.",
                            null,
                            end,
                            use));
        }
    }

    /**
     * Returns the responses that show the end of a lease. {@link LeaseLives} compares renewals with all but refusals.
     */
    private static Stream<Operation> ends(Lease lease, Operation use) {
        return use.action() instanceof LeaseAction.KeepAlive
                ? lease.refused.stream()
                : Stream.concat(
                        lease.refused.stream(),
                        Stream.concat(
                                lease.revokes.stream().filter(Operation::ok),
                                lease.keepAlives.stream().filter(Leases::toldGone)));
    }

    /** Returns the lease that must exist for this response to be given, or 0. */
    private static long existingLease(Operation operation) {
        Action action = operation.action();
        if (action instanceof LockAction.Try attempt) return attempt.entered() ? attempt.lease() : 0;
        if (action instanceof LeaseAction.TimeToLive query) return query.granted() == 0 ? 0 : query.lease();
        boolean needsIt = action instanceof LeaseAction.KeepAlive
                ? Leases.renewed(operation)
                : !(action instanceof LeaseAction.Grant);
        return needsIt ? ((LeaseAction) action).lease() : 0;
    }

    private static boolean wasRequested(@Nullable Lease lease, Operation by) {
        return lease != null && !lease.grants.isEmpty() && lease.grants.get(0).index() < by.completed();
    }

    private static void afterRevocation(Operation put, @Nullable Lease lease, Ruling ruling) {
        if (lease == null || lease.until() < put.completed()) return;
        lease.revokes.stream()
                .filter(revoke -> revoke.ok() && revoke.completed() < put.index())
                .findFirst()
                .ifPresent(revoke -> ruling.anomaly(
                        "unrevoked",
                        "A key was attached to lease " + lease.id + " after the lease was revoked.",
                        null,
                        revoke,
                        put));
    }

    /** The server may raise a time to live to its minimum, and a keep-alive renews the lease for the time that was granted. */
    private static void timesToLive(Lease lease, Ruling ruling) {
        for (Operation grant : lease.grants) {
            LeaseAction.Grant action = (LeaseAction.Grant) grant.action();
            if (grant.ok() && action.granted() != 0 && action.granted() < action.ttl()) {
                ruling.anomaly(ViolationExcuses.inexcusable(
                        "wrong-ttl",
                        "Lease " + lease.id + " was granted for " + action.granted() + " s, less than the "
                                + action.ttl() + " s requested.",
                        grant));
            }
        }
        if (lease.grants.size() != 1
                || !lease.grants.get(0).ok()
                || ((LeaseAction.Grant) lease.grants.get(0).action()).granted() == 0) return;
        for (Operation keepAlive : lease.keepAlives) {
            Long ttl = ((LeaseAction.KeepAlive) keepAlive.action()).ttl();
            if (keepAlive.ok() && ttl != null && ttl != 0 && ttl != lease.ttlSeconds()) {
                ruling.anomaly(ViolationExcuses.inexcusable(
                        "wrong-ttl",
                        "Lease " + lease.id + " was granted for " + lease.ttlSeconds() + " s and renewed for " + ttl
                                + " s.",
                        lease.grants.get(0),
                        keepAlive));
                return;
            }
        }
    }
}
