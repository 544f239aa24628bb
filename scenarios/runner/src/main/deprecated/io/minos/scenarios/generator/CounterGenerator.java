package io.minos.scenarios.generator;

import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record CounterGenerator(String prefix, int operationsPerCounter, long issued) implements Generator {
    private Generator moved() {
        return Generator.of(new io.minos.checker.internal.workload.counter.CounterGenerator(
                prefix, operationsPerCounter, issued));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }
}
