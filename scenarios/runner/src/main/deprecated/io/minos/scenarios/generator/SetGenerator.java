package io.minos.scenarios.generator;

import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record SetGenerator(String prefix, int elementsPerSet, long added) implements Generator {
    public static SetGenerator of(String prefix, int elementsPerSet) {
        return new SetGenerator(prefix, elementsPerSet, 0);
    }

    private Generator moved() {
        return Generator.of(new io.minos.checker.internal.workload.set.SetGenerator(prefix, elementsPerSet, added));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }
}
