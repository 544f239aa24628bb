package io.minos.scenarios.scenario;

import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.scenarios.generator.ElectionGenerator;
import io.minos.scenarios.generator.Generator;
import java.util.List;

/** One lock of etcd's lock service. Each contender that waits occupies a client. */
public record LockServiceWorkload(int share, int contenders, int ttlSeconds)
        implements Workload.OfService {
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
        return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, ElectionAction.LEADER,
                ElectionAction.LOCK, ElectionAction.UNLOCK);
    }

    @Override
    public String prefix() {
        return "q/";
    }

    @Override
    public Generator generator() {
        return ElectionGenerator.of(name(), true, contenders, ttlSeconds);
    }
}
