package io.minos.checker.rule.queue;

import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.shape.draw.ShapedWorkload;

/** Enqueues distinct values and dequeues them. */
interface QueueWorkload extends ModelWorkload, ShapedWorkload {
    record Enqueue(long value) {}

    record Dequeue() {}

    int queues();

    int operationsPerQueue();

    /** Queues grow, so that a fault has values to lose. */
    @Override
    default OperationGenerator generator() {
        OperationGenerator enqueue = Generators.of(context -> new Enqueue(context.number()));
        OperationGenerator dequeue = Generators.of(context -> new Dequeue());
        return Generators.independent(
                queues(),
                Generators.limit(operationsPerQueue(), Generators.mix(enqueue, enqueue, enqueue, dequeue, dequeue)));
    }
}
