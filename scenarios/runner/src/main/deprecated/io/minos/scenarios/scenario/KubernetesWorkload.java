package io.minos.scenarios.scenario;

/** @deprecated get the workload by its kind from {@link ScenarioFile#workloads(String, java.util.List)} */
@Deprecated
public record KubernetesWorkload(int share, int objects, int informers, int operationsPerCompaction)
        implements Workload.OfCalls {
    public KubernetesWorkload {
        new io.minos.scenarios.etcd.internal.kubernetes.KubernetesWorkload(share, objects, informers, operationsPerCompaction);
    }

    public KubernetesWorkload() {
        this(4, 12, 4, 200);
    }
}
