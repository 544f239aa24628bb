package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The sends of a process get rising offsets, and its polls go forward and skip nothing. A poll that names its offsets
 * starts there. Any other starts where the process's last poll ended, unless the process was assigned other logs since,
 * or subscribed to them: then the store may move it at any time.
 */
final class OffsetOrder {
    /** Where a process is in a log, and the operation that took it there. */
    private record Position(long offset, long operation) {}

    private final Map<String, MessageLog> logs;
    private final Ruling ruling;
    private final Map<String, Map<String, Position>> sends = new HashMap<>();
    private final Map<String, Map<String, Position>> polls = new HashMap<>();

    OffsetOrder(Map<String, MessageLog> logs, Ruling ruling) {
        this.logs = logs;
        this.ruling = ruling;
    }

    void judge(List<LogOperation> operations) {
        boolean subscribed = operations.stream().anyMatch(operation -> operation.recorded().f().equals("subscribe"));
        for (LogOperation operation : operations) {
            String process = operation.recorded().process();
            boolean ok = operation.recorded().ok();
            // A poll without a result may have moved the consumer all the same.
            boolean unrecorded = operation.polls() && !operation.hasPollResults();
            if (subscribed || operation.assigns() || unrecorded || !operation.from().isEmpty()) {
                polls.remove(process);
            }
            if (!ok) continue;
            judgeSends(operation, sends.computeIfAbsent(process, absent -> new HashMap<>()));
            judgePolls(operation, polls.computeIfAbsent(process, absent -> new HashMap<>()));
        }
    }

    private void judgeSends(LogOperation operation, Map<String, Position> positions) {
        for (LogOperation.Entry entry : operation.sent()) {
            if (entry.offset() == null) continue;
            Position before = positions.put(entry.key(), new Position(entry.offset(), operation.index()));
            if (before == null || entry.offset() > before.offset()) continue;
            String summary = "#" + operation.index() + " sent " + entry.message() + " to " + entry.key() + " at offset "
                    + entry.offset() + ", after process " + operation.recorded().process() + " had been at "
                    + before.offset() + ".";
            anomaly("nonmonotonic-send", summary, entry, before.operation(), operation.index());
        }
    }

    private void judgePolls(LogOperation operation, Map<String, Position> positions) {
        for (LogOperation.Entry entry : operation.polled()) {
            long offset = Objects.requireNonNull(entry.offset());
            Position before = positions.put(entry.key(), new Position(offset, operation.index()));
            Long from = operation.from().get(entry.key());
            if (before != null) {
                judgeStep(operation, entry, before, "after process " + operation.recorded().process() + " had been at "
                        + before.offset());
            } else if (from != null) {
                judgeStep(operation, entry, new Position(from - 1, operation.index()),
                        "when it asked for the messages from offset " + from);
            } else if (!operation.from().isEmpty()) {
                anomaly("unrequested-key", polled(operation, entry) + ", but did not ask for that key.", entry,
                        operation.index());
            }
        }
    }

    private void judgeStep(LogOperation operation, LogOperation.Entry entry, Position before, String context) {
        long offset = Objects.requireNonNull(entry.offset());
        MessageLog.Placed next = logs.get(entry.key()).after(before.offset());
        if (offset <= before.offset()) {
            anomaly("nonmonotonic-poll", polled(operation, entry) + ", " + context + ".", entry, before.operation(),
                    operation.index());
        } else if (next != null && next.offset() < offset) {
            String summary = polled(operation, entry) + ", " + context + ": it skipped " + next.message()
                    + " at offset " + next.offset() + ".";
            anomaly("poll-skip", summary, entry, before.operation(), next.operation(), operation.index());
        }
    }

    private static String polled(LogOperation operation, LogOperation.Entry entry) {
        return "#" + operation.index() + " polled " + entry.message() + " from " + entry.key() + " at offset "
                + entry.offset();
    }

    private void anomaly(String kind, String summary, LogOperation.Entry entry, Long... operations) {
        ruling.anomaly(kind, summary, entry.key(), List.of(operations), List.of());
    }
}
