package io.minos.checker.internal.workload.counter;

import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.OperationGenerator;
import java.util.random.RandomGenerator;

/**
 * Adds small positive numbers to a counter, and reads it. A counter is replaced after a number of operations, because
 * every indeterminate addition widens the range of correct reads for the rest of its life.
 *
 * @param issued operations so far
 */
public record CounterGenerator(String prefix, int operationsPerCounter, long issued) implements OperationGenerator {
    private static final int DELTA_MAX = 5;

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        String key = prefix + issued / operationsPerCounter;
        Action action = random.nextBoolean() ? new ObjectAction.CounterRead(key)
                : new ObjectAction.CounterAdd(key, 1 + random.nextInt(DELTA_MAX));
        return new Step(action, new CounterGenerator(prefix, operationsPerCounter, issued + 1));
    }
}
