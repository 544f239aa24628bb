package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record BankGenerator(String prefix, int accounts, int balance, int maxTransfer, int operationsPerBank,
        State state) implements Generator {
    record State() {}

    public static BankGenerator of(String prefix, int accounts, int balance, int maxTransfer, int operationsPerBank) {
        return new BankGenerator(prefix, accounts, balance, maxTransfer, operationsPerBank, new State());
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.internal.workload.bank.BankGenerator
                .of(prefix, accounts, balance, maxTransfer, operationsPerBank));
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
