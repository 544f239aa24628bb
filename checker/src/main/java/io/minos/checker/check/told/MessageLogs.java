package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.workload.Promise;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
        logs.values().forEach(log -> log.judge(ruling));
        new OffsetOrder(logs, ruling).judge(operations);
        LogTransactions.judge(operations, ruling);
        new CommittedOffsets(logs, ruling).judge(operations);
        new FinalPolls(operations, logs, ruling).judge(nodes);
        ruling.noAnomalyFound();
        long messages = logs.values().stream().mapToLong(MessageLog::messages).sum();
        if (operations.stream().allMatch(operation -> operation.polled().isEmpty())) ruling.doubt("nothing was polled");
        return Quantity.of(messages, "message") + " in " + Quantity.of(logs.size(), "log") + ", none lost, duplicated or out of order";
    }

    private Map<String, MessageLog> logs(Ruling ruling) {
        Set<List<String>> polled = operations.stream().flatMap(operation -> operation.polled().stream()).map(MessageLogs::identity).collect(Collectors.toSet());
        Map<String, MessageLog> logs = new TreeMap<>();
        for (LogOperation operation : operations) {
            Recorded recorded = operation.recorded();
            // A transaction is atomic: if one of its messages was polled, all of them were committed.
            boolean committed = recorded.ok() || !recorded.failed() && operation.sent().stream().map(MessageLogs::identity).anyMatch(polled::contains);
            for (LogOperation.Entry entry : operation.sent()) {
                logs.computeIfAbsent(entry.key(), MessageLog::new).sent(new MessageLog.Sent(recorded, entry.message(), entry.offset(), committed), ruling);
            }
            for (LogOperation.Entry entry : operation.polled()) {
                logs.computeIfAbsent(entry.key(), MessageLog::new).polled(recorded, Objects.requireNonNull(entry.offset()), entry.message(), ruling);
            }
            for (LogOperation.Entry entry : operation.polledInVain()) {
                logs.computeIfAbsent(entry.key(), MessageLog::new).observed(recorded.index(), Objects.requireNonNull(entry.offset()), entry.message(), ruling);
            }
        }
        return logs;
    }

    private static List<String> identity(LogOperation.Entry entry) {
        return List.of(entry.key(), entry.message());
    }
}
