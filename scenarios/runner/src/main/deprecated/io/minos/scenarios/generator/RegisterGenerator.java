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
public record RegisterGenerator(String prefix, int operationsPerKey, List<Slot> slots, Fresh fresh,
        int valueBytes) implements Generator {
    record Slot() {}

    record Fresh() {}

    public RegisterGenerator(String prefix, int operationsPerKey, List<Slot> slots, Fresh fresh) {
        this(prefix, operationsPerKey, slots, fresh, 0);
    }

    public static RegisterGenerator of(String prefix, int keys, int operationsPerKey) {
        return new RegisterGenerator(prefix, operationsPerKey, Collections.nCopies(keys, new Slot()), new Fresh());
    }

    public RegisterGenerator padded(int bytes) {
        return new RegisterGenerator(prefix, operationsPerKey, slots, fresh, bytes);
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.internal.workload.register.RegisterGenerator
                .of(prefix, slots.size(), operationsPerKey, valueBytes));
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
