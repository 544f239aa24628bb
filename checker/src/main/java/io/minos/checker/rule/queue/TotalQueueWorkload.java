package io.minos.checker.rule.queue;

import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;

/** Queues that deliver every value at least once, in any order. */
public record TotalQueueWorkload(
        int share,

        @Meaning(max = 1_000, value = "This many queues are in use at a time.")
        int queues,

        @Meaning(min = 2, max = 10_000, value = "Each queue is replaced after this many operations.")
        int operationsPerQueue)
        implements QueueWorkload {
    public TotalQueueWorkload {
        WorkloadBounds.within("queues", queues, 1, 1_000);
        WorkloadBounds.within("operationsPerQueue", operationsPerQueue, 2, 10_000);
    }

    public TotalQueueWorkload() {
        this(2, 3, 200);
    }
}
