package io.minos.checker.rule.queue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.Optional;

/** Appends distinct messages to logs and polls them, and reads every log from its start on every node after the load. */
public record KafkaWorkload(
        int share,

        @Meaning(max = 1_000, value = "This many logs are in use at a time.")
        int logs,

        @Meaning(min = 2, max = 10_000, value = "Each log is replaced after this many operations.")
        int operationsPerLog)
        implements ModelWorkload, ShapedWorkload {
    record Send(long message) {}

    @CustomAction.ReadOnly
    record Poll(long offset) {}

    public KafkaWorkload {
        WorkloadBounds.within("logs", logs, 1, 1_000);
        WorkloadBounds.within("operationsPerLog", operationsPerLog, 2, 10_000);
    }

    public KafkaWorkload() {
        this(2, 3, 200);
    }

    @Override
    public OperationGenerator generator() {
        OperationGenerator send = Generators.of(context -> new Send(context.number()));
        return Generators.independent(logs, Generators.limit(operationsPerLog, Generators.mix(send, send, consumer())));
    }

    /** The limit ends the polls of a log that keeps returning one message. */
    @Override
    public Optional<OperationGenerator> finalGenerator() {
        return Optional.of(Generators.until(
                polled -> !polled.result().has(0), Generators.limit(operationsPerLog + 1, consumer())));
    }

    /** Polls from behind the last message that any poll of the log has returned. */
    private static OperationGenerator consumer() {
        return Generators.stateful(0L, (offset, context) -> new Poll(offset), (offset, completion) -> {
            JsonNode messages = completion.result();
            return Math.max(offset, messages.path(messages.size() - 1).path(0).asLong(-1) + 1);
        });
    }
}
