package com.example;

import io.minos.checker.history.CustomAction.ReadOnly;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.SequentialModel;

/** The operations of the store, how clients choose them, and the model of one key: see docs/own-workloads.md. */
public record Tally() implements CustomWorkload, SequentialModel<Long, Tally.Op> {
    public sealed interface Op {}

    public record Add(int amount) implements Op {}

    @ReadOnly
    public record Total() implements Op {}

    @Override
    public OperationGenerator generator() {
        return Generators.independent(4, Generators.limit(200, Generators.mix(
                Generators.of(next -> new Add(next.random().nextInt(1, 100))),
                Generators.of(next -> new Total()))));
    }

    @Override
    public Long initial() {
        return 0L;
    }

    /** Returns the state after the operation, and the result that the store must return. */
    @Override
    public Transition<Long> apply(Long total, Op op) {
        long after = op instanceof Add add ? total + add.amount() : total;
        return new Transition<>(after, after);
    }
}
