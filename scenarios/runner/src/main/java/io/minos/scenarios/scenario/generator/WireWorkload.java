package io.minos.scenarios.scenario.generator;

import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.workload.OperationGenerator;
import java.util.function.Predicate;

/** A workload whose generator needs the client's messages, errors and headers, of which the checker knows nothing. */
public interface WireWorkload extends EtcdWorkload {
    /** Returns the generator for a store that supports these operations. */
    Generator clientGenerator(Predicate<String> supports);

    @Override
    default OperationGenerator generator(Predicate<String> supports) {
        throw new IllegalStateException(kind() + " has a generator of the client's operations");
    }
}
