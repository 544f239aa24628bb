package io.minos.checker.workload;

import io.minos.checker.history.F;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A workload whose operations are particular to one store. Implement it with a public record, as any
 * {@link WorkloadDefinition}. A scenario can name the record by its class. docs/own-workloads.md has an example.
 */
public interface CustomWorkload extends WorkloadDefinition {
    /** Returns the generator of the load, usually made with {@link Generators}. */
    OperationGenerator generator();

    @Override
    default OperationGenerator generator(Predicate<String> supports) {
        return generator();
    }

    /** Returns the model or the checker. By default the workload itself implements one of them. */
    default Specification specification() {
        if (this instanceof Specification itself) return itself;
        throw new IllegalArgumentException(
                "it has no model and no checker; implement SequentialModel, or override" + " specification");
    }

    /**
     * Returns a generator that runs after the load, on each key and each node in turn, until it has no request.
     * A request that ends in an error is sent again. Without such a generator, Minos repeats the workload's reads, or
     * drains the queues of a built-in model.
     */
    default Optional<OperationGenerator> finalGenerator() {
        return Optional.empty();
    }

    @Override
    default int share() {
        return 2;
    }

    @Override
    default String prefix() {
        return kind() + "/";
    }

    @Override
    default List<String> asks() {
        return List.of(F.CUSTOM);
    }

    /** A store that claims every operation means those of etcd's API, and not those of users. */
    @Override
    default List<String> missing(Predicate<String> supports) {
        return supports.test("any-operation") ? asks() : WorkloadDefinition.super.missing(supports);
    }

    @Override
    default boolean isWatchable() {
        return false;
    }

    @Override
    default List<String> threats() {
        return List.of("client-reset", "kill", "power-cut");
    }

    /** A hunt draws it only if the hunt's scenario file has it. */
    @Override
    default Draw huntDraw() {
        return new Draw(0, dice -> this);
    }
}
