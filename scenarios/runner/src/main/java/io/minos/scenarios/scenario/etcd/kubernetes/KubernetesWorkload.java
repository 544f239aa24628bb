package io.minos.scenarios.scenario.etcd.kubernetes;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.operation.KubernetesRequests;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.generator.WireWorkload;
import java.util.List;
import java.util.function.Predicate;

/** The traffic of kube-apiserver. */
public record KubernetesWorkload(
        int share,

        @Meaning(max = 1_000, value = "Pods and events each have this many different names.")
        int objects,

        @Meaning(min = 0, max = 100, value = "This many clients list a resource and then watch it.")
        int informers,

        @Meaning(
                min = 0,
                value = "The workload compacts after this many of its operations, at least 10. With 0, it"
                        + " never compacts.")
        int operationsPerCompaction)
        implements WireWorkload {
    public KubernetesWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.within("objects", objects, 1, 1_000);
        WorkloadBounds.within("informers", informers, 0, 100);
        if (operationsPerCompaction != 0) {
            WorkloadBounds.within(
                    "operationsPerCompaction, unless it is 0,", operationsPerCompaction, 10, Integer.MAX_VALUE);
        }
    }

    public KubernetesWorkload() {
        this(4, 12, 4, 200);
    }

    @Override
    public List<String> asks() {
        return informers == 0 ? List.of(ApiCall.RANGE, ApiCall.TXN) : List.of(ApiCall.RANGE, ApiCall.TXN, F.WATCH);
    }

    @Override
    public String prefix() {
        return KubernetesGenerator.PREFIX;
    }

    @Override
    public List<String> keySpaces() {
        return operationsPerCompaction == 0 ? List.of(prefix()) : List.of(prefix(), KubernetesRequests.COMPACT_REV_KEY);
    }

    @Override
    public Generator clientGenerator(Predicate<String> supports) {
        return new KubernetesGenerator(new KubernetesGenerator.Settings(
                objects, supports.test(F.COMPACT) ? operationsPerCompaction : 0, supports.test(ApiCall.LEASE_GRANT)));
    }

    @Override
    public WorkloadDefinition smaller() {
        return objects == 1 ? this : new KubernetesWorkload(share, objects / 2, informers / 2, operationsPerCompaction);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(
                8,
                0.15,
                dice -> new KubernetesWorkload(
                        dice.between(2, 5),
                        (int) dice.scaled(2, 100),
                        dice.between(1, 4),
                        dice.pick(List.of(0, 50, 200))));
    }
}
