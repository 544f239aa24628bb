package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record MaintenanceWorkload(int share, boolean changeMembers, boolean updateLearners)
        implements Workload.Operating {
    public MaintenanceWorkload {
        new io.minos.scenarios.etcd.internal.maintenance.MaintenanceWorkload(share, changeMembers, updateLearners);
    }

    public MaintenanceWorkload() {
        this(1, true, true);
    }
}
