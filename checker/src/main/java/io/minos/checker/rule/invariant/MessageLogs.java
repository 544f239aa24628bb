package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.workload.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Logs as Kafka has them: each message that was committed has one offset, and polls return all of them in order. */
final class MessageLogs implements Promise {
    private final List<LogOperation> operations;
    private final List<String> nodes;

    MessageLogs(Recording recording) {
        operations = recording.each(LogOperation::of);
        nodes = recording.nodes();
    }

    @Override
    public String judge(Ruling ruling) {
        Map<String, MessageLog> logs = logs(ruling);
        boolean hidesPolls = operations.stream().anyMatch(LogOperation::hidesPolls);
        logs.values().forEach(log -> log.judge(ruling, hidesPolls));
        new OffsetOrder(logs, ruling).judge(operations);
        LogTransactions.judge(operations, ruling);
        new CommittedOffsets(logs, ruling).judge(operations);
        new FinalPolls(operations, logs, hidesPolls, ruling).judge(nodes);
        ruling.noAnomalyFound();
        long messages = logs.values().stream().mapToLong(MessageLog::messages).sum();
        if (operations.stream()
                .allMatch(operation ->
                        !operation.recorded().ok() || operation.polled().isEmpty())) {
            ruling.doubt("nothing was polled");
        }
        return Quantity.of(messages, "message") + " in " + Quantity.of(logs.size(), "log")
                + ", none lost, duplicated or out of order";
    }

    private Map<String, MessageLog> logs(Ruling ruling) {
        Map<List<String>, Long> polledAt = new HashMap<>();
        for (LogOperation poll : operations) {
            poll.polled()
                    .forEach(entry ->
                            polledAt.merge(identity(entry), poll.recorded().returned(), Math::min));
        }
        Map<String, MessageLog> logs = new TreeMap<>();
        for (LogOperation operation : operations) {
            Recorded recorded = operation.recorded();
            // A transaction is atomic: if one of its messages was polled, all of them were committed.
            Optional<Long> committedAt = recorded.ok()
                    ? Optional.of(recorded.returned())
                    : recorded.failed()
                            ? Optional.empty()
                            : operation.sent().stream()
                                    .map(MessageLogs::identity)
                                    .map(polledAt::get)
                                    .filter(Objects::nonNull)
                                    .min(Long::compare);
            for (LogOperation.Entry entry : operation.sent()) {
                logs.computeIfAbsent(entry.key(), MessageLog::new)
                        .sent(
                                new MessageLog.Sent(
                                        recorded,
                                        entry.message(),
                                        entry.offset(),
                                        committedAt.isPresent(),
                                        committedAt.orElse(Recorded.NEVER)),
                                ruling);
            }
            for (LogOperation.Entry entry : operation.polled()) {
                logs.computeIfAbsent(entry.key(), MessageLog::new)
                        .polled(recorded, Objects.requireNonNull(entry.offset()), entry.message(), ruling);
            }
        }
        return logs;
    }

    private static List<String> identity(LogOperation.Entry entry) {
        return List.of(entry.key(), entry.message());
    }
}
