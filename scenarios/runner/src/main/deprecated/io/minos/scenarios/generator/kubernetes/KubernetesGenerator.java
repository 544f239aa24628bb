package io.minos.scenarios.generator.kubernetes;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.generator.Generator;
import java.util.random.RandomGenerator;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public final class KubernetesGenerator implements Generator {
    public static final String PREFIX = io.minos.scenarios.etcd.internal.kubernetes.KubernetesGenerator.PREFIX;

    public record Settings(int objects, int operationsPerCompaction, boolean leases) {}

    private final Generator moved;

    public KubernetesGenerator(Settings settings) {
        moved = new io.minos.scenarios.etcd.internal.kubernetes.KubernetesGenerator(
                new io.minos.scenarios.etcd.internal.kubernetes.KubernetesGenerator.Settings(settings.objects(),
                        settings.operationsPerCompaction(), settings.leases()));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved.next(random);
    }

    @Override
    public boolean claims(Operation operation) {
        return moved.claims(operation);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved.observe(operation, outcome);
    }
}
