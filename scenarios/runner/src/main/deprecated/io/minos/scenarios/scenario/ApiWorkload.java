package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record ApiWorkload(int share, int keys, boolean largeValues, boolean revisionsInWrites, boolean putAndDelete)
        implements Workload.OfCalls {
    public ApiWorkload {
        new io.minos.scenarios.etcd.internal.api.ApiWorkload(share, keys, largeValues, revisionsInWrites, putAndDelete);
    }

    public ApiWorkload() {
        this(4, 10, false, true, false);
    }
}
