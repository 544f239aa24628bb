package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record LockGenerator(String prefix, long ttlSeconds, int dozePercent, boolean guardsData,
        List<Contender> contenders, long nextLease, long nextValue) implements Generator {
    public LockGenerator(String prefix, long ttlSeconds, int dozePercent, List<Contender> contenders, long nextLease,
            long nextValue) {
        this(prefix, ttlSeconds, dozePercent, true, contenders, nextLease, nextValue);
    }

    public LockGenerator withoutData() {
        return new LockGenerator(prefix, ttlSeconds, dozePercent, false, contenders, nextLease, nextValue);
    }

    public static LockGenerator of(String prefix, int locks, int contendersPerLock, long ttlSeconds, int dozePercent) {
        return new LockGenerator(prefix, ttlSeconds, dozePercent,
                IntStream.range(0, locks * contendersPerLock).mapToObj(i -> new Contender(i % locks)).toList(),
                2_000_000, 0);
    }

    private int locks() {
        return Set.copyOf(contenders).size();
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.internal.lease.LockGenerator
                .of(prefix, locks(), contenders.size() / locks(), ttlSeconds, dozePercent, guardsData));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved().observe(operation, outcome);
    }
}
