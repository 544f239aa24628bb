package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record LastingKeysGenerator(Generator registers, String prefix, int keys, int valueBytes, Set<Integer> written,
        long values) implements Generator {
    public static Generator around(Generator registers, String prefix, int keys, int valueBytes) {
        return keys == 0 ? registers
                : new LastingKeysGenerator(registers, prefix + "lasting-", keys, valueBytes, Set.of(), 0);
    }

    private Generator moved() {
        return Generator.of(new io.minos.checker.internal.workload.register.LastingKeysGenerator(
                new ReleasedGenerator(registers), prefix, keys, valueBytes, written, values));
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
