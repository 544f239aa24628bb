package io.minos.scenarios.scenario;

import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.scenarios.generator.ElectionGenerator;
import io.minos.scenarios.generator.Generator;
import java.util.List;

/** One election of etcd's election service. Each candidate that waits occupies a client. */
public record ElectionWorkload(int share, int candidates, int ttlSeconds)
        implements Workload.OfService {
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
        return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, ElectionAction.LEADER,
                ElectionAction.CAMPAIGN, ElectionAction.PROCLAIM, ElectionAction.RESIGN);
    }

    @Override
    public String prefix() {
        return "v/";
    }

    @Override
    public Generator generator() {
        return ElectionGenerator.of(name(), false, candidates, ttlSeconds);
    }
}
