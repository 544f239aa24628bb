package io.minos.checker.rule.etcd.election;

import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadBounds;
import java.util.List;
import java.util.function.Predicate;

/** One election of etcd's election service. Each candidate that waits occupies a client. */
public record ElectionWorkload(
        int share,

        @Meaning("This many candidates campaign. Each occupies one of the scenario's clients while it waits, so raise"
                + " `concurrency` with them.")
        int candidates,

        @Meaning("The candidates' leases have this time to live.")
        int ttlSeconds)
        implements ServiceWorkload {
    public ElectionWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("candidates", candidates);
        WorkloadBounds.positive("ttlSeconds", ttlSeconds);
    }

    public ElectionWorkload() {
        this(1, 2, 2);
    }

    @Override
    public List<String> asks() {
        return List.of(
                F.LEASE_GRANT,
                F.LEASE_KEEP_ALIVE,
                F.LEASE_REVOKE,
                ElectionAction.LEADER,
                ElectionAction.CAMPAIGN,
                ElectionAction.PROCLAIM,
                ElectionAction.RESIGN);
    }

    @Override
    public String prefix() {
        return "v/";
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return ElectionGenerator.of(service().orElseThrow(), false, candidates, ttlSeconds);
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(
                new OwnCheck(ElectionCheck.ofElections(), ElectionAction.CAMPAIGN, RequiredGuarantee.LINEARIZABLE));
    }

    @Override
    public ElectionWorkload forOneClient() {
        return new ElectionWorkload(share, 1, UNRENEWED_TTL_SECONDS);
    }

    @Override
    public int waitingClients() {
        return candidates;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(11, 0.1, dice -> new ElectionWorkload(2, dice.between(2, 3), 2));
    }
}
