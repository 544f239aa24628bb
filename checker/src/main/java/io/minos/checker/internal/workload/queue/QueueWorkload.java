package io.minos.checker.internal.workload.queue;

import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import java.util.Optional;

/** Enqueues distinct values and dequeues them, and empties every queue after the load. */
interface QueueWorkload extends ModelWorkload {
    record Enqueue(long value) {}

    record Dequeue() {}

    int queues();

    int operationsPerQueue();

    /** Queues grow, so that a fault has values to lose. */
    @Override
    default OperationGenerator generator() {
        OperationGenerator enqueue = Generators.of(context -> new Enqueue(context.number()));
        OperationGenerator dequeue = Generators.of(context -> new Dequeue());
        return Generators.independent(queues(),
                Generators.limit(operationsPerQueue(), Generators.mix(enqueue, enqueue, enqueue, dequeue, dequeue)));
    }

    /** The limit ends the drain of a queue that keeps delivering one value. */
    @Override
    default Optional<OperationGenerator> finalGenerator() {
        return Optional.of(Generators.until(dequeued -> ModelWorkload.result(dequeued).isNull() || ModelWorkload.result(dequeued).isObject(),
                Generators.limit(2 * operationsPerQueue(), Generators.of(context -> new Dequeue()))));
    }
}
