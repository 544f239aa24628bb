package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.random.RandomGenerator;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public record MaintenanceGenerator(String key, boolean changeMembers, boolean updateLearners, Hashes hashes,
        Membership membership, long serial, long lastNanos) implements Generator {
    private static final String KEY = "key";

    record Hashes() {}

    record Membership() {}

    public static MaintenanceGenerator of(String prefix, boolean changeMembers, boolean updateLearners) {
        return new MaintenanceGenerator(prefix + KEY, changeMembers, updateLearners, new Hashes(), new Membership(),
                0, 0);
    }

    private Generator moved() {
        return io.minos.scenarios.etcd.internal.maintenance.MaintenanceGenerator
                .of(key.substring(0, key.length() - KEY.length()), changeMembers, updateLearners);
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        return moved().next(random, nowNanos);
    }

    @Override
    public boolean claims(Operation operation) {
        return moved().claims(operation);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved().observe(operation, outcome);
    }
}
