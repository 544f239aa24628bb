package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record ElectionWorkload(int share, int candidates, int ttlSeconds)
        implements Workload.OfService {
    public ElectionWorkload {
        new io.minos.checker.internal.etcd.election.ElectionWorkload(share, candidates, ttlSeconds);
    }

    public ElectionWorkload() {
        this(1, 2, 2);
    }
}
