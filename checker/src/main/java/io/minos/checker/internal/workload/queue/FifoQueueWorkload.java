package io.minos.checker.internal.workload.queue;

import io.minos.checker.internal.workload.WorkloadBounds;

/** Linearizable queues that are first in, first out. */
public record FifoQueueWorkload(int share, int queues, int operationsPerQueue) implements QueueWorkload {
    public FifoQueueWorkload {
        WorkloadBounds.within("queues", queues, 1, 1_000);
        WorkloadBounds.within("operationsPerQueue", operationsPerQueue, 2, 10_000);
    }

    public FifoQueueWorkload() {
        this(2, 3, 40);
    }
}
