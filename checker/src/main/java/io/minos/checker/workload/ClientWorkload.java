package io.minos.checker.workload;

import java.util.function.Predicate;

/** A workload that takes no share of the load and has no generator, because the runner has clients for it. */
public interface ClientWorkload extends WorkloadDefinition {
    @Override
    default int share() {
        return 0;
    }

    @Override
    default String prefix() {
        return "";
    }

    @Override
    default OperationGenerator generator(Predicate<String> supports) {
        throw new IllegalStateException(kind() + " takes no share of the load");
    }
}
