package io.minos.checker.rule.counter;

import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.OperationGenerator.Completion;
import java.util.random.RandomGenerator;

/**
 * Adds small positive numbers to a counter, and reads it. A counter is replaced after a number of operations, because
 * every indeterminate addition widens the range of correct reads for the rest of its life.
 *
 * @param issued operations so far, among which an indeterminate addition counts as many
 */
public record CounterGenerator(String prefix, int operationsPerCounter, long issued) implements OperationGenerator {
    private static final int DELTA_MAX = 5;
    private static final int INDETERMINATE_MAX = 4;

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        String key = prefix + issued / operationsPerCounter;
        Action action = random.nextBoolean()
                ? new ObjectAction.CounterRead(key)
                : new ObjectAction.CounterAdd(key, 1 + random.nextInt(DELTA_MAX));
        return new Step(action, new CounterGenerator(prefix, operationsPerCounter, issued + 1));
    }

    /** Among many indeterminate additions, one that was applied twice looks like two that were applied once. */
    @Override
    public OperationGenerator observe(Completion completion) {
        long counter = issued / operationsPerCounter;
        if (completion.ok()
                || completion.failed()
                || completion.request().readOnly()
                || !completion.request().firstKey().equals(prefix + counter)) {
            return this;
        }
        return new CounterGenerator(
                prefix,
                operationsPerCounter,
                Math.min((counter + 1) * operationsPerCounter, issued + operationsPerCounter / INDETERMINATE_MAX));
    }
}
