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
public record ElectionGenerator(String name, boolean isLock, long ttlSeconds, List<Candidate> candidates, long serial,
        long observedSecond) implements Generator {
    record Candidate() {}

    public static ElectionGenerator of(String name, boolean isLock, int candidates, long ttlSeconds) {
        return new ElectionGenerator(name, isLock, ttlSeconds, Collections.nCopies(candidates, new Candidate()),
                (isLock ? 1L : 2L) << 32, 0);
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.internal.etcd.election.ElectionGenerator
                .of(name, isLock, candidates.size(), ttlSeconds));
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
