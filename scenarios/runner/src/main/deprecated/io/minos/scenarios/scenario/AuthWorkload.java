package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record AuthWorkload(int share, int users, int roles, int keys, int changePercent, boolean rangesInWrites)
        implements Workload.OfCalls {
    public AuthWorkload {
        new io.minos.scenarios.etcd.internal.api.AuthWorkload(share, users, roles, keys, changePercent, rangesInWrites);
    }

    public AuthWorkload() {
        this(4, 3, 3, 6, 5, true);
    }
}
