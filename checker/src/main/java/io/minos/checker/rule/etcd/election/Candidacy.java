package io.minos.checker.rule.etcd.election;

import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Cover;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.Action;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One key in the queue of a lock or an election: the call that created it, and all that may have changed it. */
final class Candidacy {
    final Operation call;
    final String key;
    final long leaseId;
    final @Nullable Lease lease;

    /** Those with the key's create revision that did not certainly fail. */
    final List<Operation> proclamations = new ArrayList<>();

    /** The unlocks, resignations and revocations that delete the key if they take effect. */
    private final List<Operation> releases = new ArrayList<>();

    private final long coveredUntilNanos;

    /** The create revision; 0 until a response has shown it. */
    long create;

    Candidacy(Operation call, Leases leases, double drift) {
        ElectionAction.Acquire acquire = (ElectionAction.Acquire) call.action();
        this.call = call;
        leaseId = acquire.lease();
        key = ElectionAction.keyOf(acquire.name(), leaseId);
        lease = leases.byId(leaseId);
        create = acquire instanceof ElectionAction.Campaign campaign ? campaign.rev() : 0;
        coveredUntilNanos =
                lease == null ? 0 : lease.cover(drift).map(Cover::untilNanos).orElse(0L);
        if (lease != null) {
            releases.addAll(lease.revokes);
        }
    }

    /** Takes note of a request that names this key and did not certainly fail. */
    void add(Operation operation) {
        Action request = operation.action();
        if (request instanceof ElectionAction.Proclaim proclaim && mayHaveCreate(proclaim.rev())) {
            proclamations.add(operation);
        } else if (request instanceof ElectionAction.Unlock
                || request instanceof ElectionAction.Resign resign && mayHaveCreate(resign.rev())) {
            releases.add(operation);
        }
    }

    boolean mayHaveCreate(long revision) {
        return create == 0 || create == revision;
    }

    /** Returns whether the key, once created, cannot have been deleted before the operation completed. */
    boolean lastsThrough(Operation operation) {
        return call.ok()
                && operation.completedNanos() < coveredUntilNanos
                && releases.stream().allMatch(release -> release.index() > operation.completed());
    }

    /** Returns an acknowledged request after which the key cannot exist at this revision. */
    Optional<Operation> releasedBy(long revision, Operation operation) {
        return releases.stream()
                .filter(release -> release.ok()
                        && (release.action() instanceof LeaseAction || call.completed() < release.index())
                        && (release.completed() < operation.index()
                                || release.revision() > 0 && release.revision() <= revision))
                .findFirst();
    }

    /** Returns whether a renewal found the lease gone while an earlier one covered it. */
    boolean lostItsLeaseEarly() {
        return lease != null
                && lease.keepAlives.stream().anyMatch(renewal -> Leases.toldGone(renewal) && lastsThrough(renewal));
    }

    /** Returns the value that the call gave the key. */
    String firstValue() {
        return call.action() instanceof ElectionAction.Campaign campaign ? campaign.value() : "";
    }
}
