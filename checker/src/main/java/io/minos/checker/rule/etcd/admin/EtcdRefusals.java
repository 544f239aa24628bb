package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Says what the errors of etcd's client claim. Only runs with that client state a protocol. */
public final class EtcdRefusals {
    private static final Set<String> UNAVAILABLE = Set.of(
            "no-leader",
            "leader-changed",
            "not-leader",
            "proposal-dropped",
            "too-many-requests",
            "server-stopped",
            "not-capable",
            "learner",
            "unsafe-change",
            "unknown-error");
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;

    private final History history;
    private final boolean applies;

    public EtcdRefusals(History history) {
        this.history = history;
        applies = history.run().has("protocol");
    }

    /** The workloads promote learners in order to be refused, and the text of a blocking call's error is free. */
    public boolean saysNotNow(Operation operation) {
        return applies
                && UNAVAILABLE.contains(String.valueOf(operation.error()))
                && !operation.effects().blocks()
                && !(operation.action() instanceof Administration.MemberPromote);
    }

    /** Returns whether the error says something about the request that is not true. */
    public boolean contradictsRequest(Operation refused) {
        if (!applies) return false;
        if (refused.action() instanceof LeaseAction.Grant grant) {
            Leases.Lease lease = Leases.of(history).byId(grant.lease());
            return "lease-ttl".equals(refused.error())
                    ? grant.ttl() <= TTL_SECONDS_MAX
                    : "lease-exists".equals(refused.error())
                            && (lease == null
                                    || lease.grants.stream().noneMatch(other -> other.index() < refused.completed()));
        }
        List<Effects.Write> writes = refused.effects().writes();
        return refused.action() instanceof Action.Txn
                && "duplicate-key".equals(refused.error())
                && writes.stream().map(Effects.Write::key).distinct().count() == writes.size();
    }

    /** Returns whether a voter that never starts makes every change of members unsafe. */
    public boolean hasLastingCause(Operation refused) {
        if (!"unsafe-change".equals(refused.error())) return false;
        Set<String> unstarted = ListedAttributes.unstarted(history);
        return history.operations(Administration.MemberList.class).stream()
                .filter(Operation::ok)
                .flatMap(list -> Objects.requireNonNull(((Administration.MemberList) list.action()).members()).stream())
                .anyMatch(member -> !member.learner() && unstarted.contains(member.id()));
    }
}
