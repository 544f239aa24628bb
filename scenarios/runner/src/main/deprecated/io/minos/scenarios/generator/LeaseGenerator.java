package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record LeaseGenerator(String prefix, long ttlSeconds, int keysPerLease, int operationsPerLease,
        List<Slot> slots, Fresh fresh, boolean wholeApi) implements Generator {
    record Slot() {}

    record Fresh() {}

    public LeaseGenerator(String prefix, long ttlSeconds, int keysPerLease, int operationsPerLease, List<Slot> slots,
            Fresh fresh) {
        this(prefix, ttlSeconds, keysPerLease, operationsPerLease, slots, fresh, false);
    }

    public LeaseGenerator withWholeApi() {
        return new LeaseGenerator(prefix, ttlSeconds, keysPerLease, operationsPerLease, slots, fresh, true);
    }

    public static LeaseGenerator of(String prefix, int leases, long ttlSeconds, int keysPerLease,
            int operationsPerLease) {
        return new LeaseGenerator(prefix, ttlSeconds, keysPerLease, operationsPerLease,
                Collections.nCopies(leases, new Slot()), new Fresh());
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.internal.lease.LeaseGenerator
                .of(prefix, slots.size(), ttlSeconds, keysPerLease, operationsPerLease, wholeApi));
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
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved().observe(operation, outcome);
    }
}
