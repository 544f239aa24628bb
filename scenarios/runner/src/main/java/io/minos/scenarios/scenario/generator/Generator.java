package io.minos.scenarios.scenario.generator;

import io.minos.checker.history.Action;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Decides what to do next. Immutable: the same state and the same random numbers give the same operation. */
public interface Generator {
    /** An operation, and what remains to be done after it. */
    record Step(Operation operation, Generator next) {
        public Step(Action action, Generator next) {
            this(Operation.request(action), next);
        }
    }

    /** Returns a workload's generator in the terms of the client, for a store that supports these operations. */
    static Generator of(WorkloadDefinition workload, Predicate<String> supports) {
        return workload instanceof WireWorkload wire ? wire.clientGenerator(supports)
                : new ActionGenerator(workload.generator(supports), workload.prefix(), 1);
    }

    Step next(RandomGenerator random);

    /** Returns the same as {@link #next(RandomGenerator)}, unless the generator times its requests by the load's clock. */
    default Step next(RandomGenerator random, long nowNanos) {
        return next(random);
    }

    /** Returns the next step for the client of this number, or nothing if the generator has none for it now. */
    default Optional<Step> next(RandomGenerator random, long nowNanos, int client) {
        return Optional.of(next(random, nowNanos));
    }

    /** Returns whether an operation outside its workload's prefix is this generator's, which then observes it. */
    default boolean claims(Operation operation) {
        return false;
    }

    /**
     * Returns new audits for one node, by what is known now.
     *
     * @param supported whether a request can be sent to the store
     */
    default List<Audit> audits(Predicate<Operation> supported) {
        return List.of();
    }

    /** Returns the same with other shares for the workloads that it mixes, which are given by prefix. */
    default Generator withShares(Map<String, Integer> shares) {
        return this;
    }

    /** What is known after one of this generator's operations has ended. */
    default Generator observe(Operation operation, Outcome<Answer> outcome) {
        return this;
    }
}
