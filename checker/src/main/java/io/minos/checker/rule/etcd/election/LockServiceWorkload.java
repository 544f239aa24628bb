package io.minos.checker.rule.etcd.election;

import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadBounds;
import java.util.List;
import java.util.function.Predicate;

/** One lock of etcd's lock service. Each contender that waits occupies a client. */
public record LockServiceWorkload(
        int share,

        @Meaning("This many contenders compete. Each occupies one of the scenario's clients while it waits, so raise"
                + " `concurrency` with them.")
        int contenders,

        @Meaning("The contenders' leases have this time to live.")
        int ttlSeconds)
        implements ServiceWorkload {
    public LockServiceWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("contenders", contenders);
        WorkloadBounds.positive("ttlSeconds", ttlSeconds);
    }

    public LockServiceWorkload() {
        this(1, 2, 2);
    }

    @Override
    public List<String> asks() {
        return List.of(
                F.LEASE_GRANT,
                F.LEASE_KEEP_ALIVE,
                F.LEASE_REVOKE,
                ElectionAction.LEADER,
                ElectionAction.LOCK,
                ElectionAction.UNLOCK);
    }

    @Override
    public String prefix() {
        return "q/";
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return ElectionGenerator.of(service().orElseThrow(), true, contenders, ttlSeconds);
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(ElectionCheck.ofLocks(), ElectionAction.LOCK, RequiredGuarantee.LINEARIZABLE));
    }

    @Override
    public LockServiceWorkload forOneClient() {
        return new LockServiceWorkload(share, 1, UNRENEWED_TTL_SECONDS);
    }

    @Override
    public int waitingClients() {
        return contenders;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(10, 0.1, dice -> new LockServiceWorkload(2, dice.between(2, 3), 2));
    }
}
