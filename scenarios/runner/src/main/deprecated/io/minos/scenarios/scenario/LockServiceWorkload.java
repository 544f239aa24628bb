package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record LockServiceWorkload(int share, int contenders, int ttlSeconds)
        implements Workload.OfService {
    public LockServiceWorkload {
        new io.minos.checker.internal.etcd.election.LockServiceWorkload(share, contenders, ttlSeconds);
    }

    public LockServiceWorkload() {
        this(1, 2, 2);
    }
}
