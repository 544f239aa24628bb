package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sends of a process get rising offsets, and its polls go forward and skip nothing. A poll that names its offsets
 * starts there. Any other starts at its consumer's position, which an abort restores and an assign keeps. A group may
 * move a subscriber between two operations, and within one if the operation's {@code :rebalance-log} says so.
 */
final class OffsetOrder {
    /**
     * The offset after which a consumer goes on, and the operation that took it there.
     *
     * @param reason how it came there, as the end of a sentence
     * @param isExact false if the consumer may also be at an earlier offset
     */
    private record Position(long offset, long operation, Supplier<String> reason, boolean isExact) {}

    /** What is known of one process. */
    private static final class Client {
        private final Map<String, Position> sends = new HashMap<>();
        private final Map<String, Position> polls = new HashMap<>();
        private Set<String> assigned = Set.of();
        private boolean subscribes;

        Client(boolean subscribes) {
            this.subscribes = subscribes;
        }
    }

    private final Map<String, MessageLog> logs;
    private final Ruling ruling;

    OffsetOrder(Map<String, MessageLog> logs, Ruling ruling) {
        this.logs = logs;
        this.ruling = ruling;
    }

    void judge(List<LogOperation> operations) {
        boolean anySubscribes = operations.stream().anyMatch(LogOperation::subscribes);
        Map<String, Client> clients = new HashMap<>();
        for (LogOperation operation : operations) {
            Client client = clients.computeIfAbsent(operation.recorded().process(), any -> new Client(anySubscribes));
            if (operation.assigns() && !operation.recorded().failed()) assign(operation, client);
            if (!operation.recorded().failed()) judgeSends(operation, client.sends);
            if (operation.polls()) judgePolls(operation, client);
        }
    }

    private static void assign(LogOperation operation, Client client) {
        // An assign that lists the committed offsets is there to start from them.
        if (client.subscribes || !operation.offsets().isEmpty()) client.polls.clear();
        client.polls.keySet().retainAll(client.assigned);
        client.assigned = operation.assigned();
        client.polls.keySet().retainAll(client.assigned);
        client.subscribes = operation.subscribes();
        if (!operation.seeksToBeginning()) return;
        var beginning = new Position(
                Long.MIN_VALUE,
                operation.index(),
                () -> "after #" + operation.index() + " had rewound it to the beginning",
                true);
        client.assigned.forEach(key -> client.polls.put(key, beginning));
    }

    private void judgeSends(LogOperation operation, Map<String, Position> acknowledged) {
        // An indeterminate send may arrive after the next ones.
        Map<String, Position> positions = operation.recorded().ok() ? acknowledged : new HashMap<>(acknowledged);
        for (LogOperation.Entry entry : operation.sent()) {
            MessageLog log = logs.get(entry.key());
            Long offset = entry.offset() != null ? entry.offset() : log.offsetOf(entry.message());
            if (offset == null || !log.isCommitted(entry.message())) continue;
            Position before = positions.put(entry.key(), after(operation, offset));
            if (before == null || offset > before.offset()) continue;
            String summary = "#" + operation.index() + " sent " + entry.message() + " to " + entry.key() + " at offset "
                    + offset + ", " + before.reason().get() + ".";
            anomaly("nonmonotonic-send", summary, entry, before.operation(), operation.index());
        }
    }

    private static Position after(LogOperation operation, long offset) {
        return new Position(
                offset,
                operation.index(),
                () -> "after process " + operation.recorded().process() + " had been at " + offset,
                true);
    }

    private void judgePolls(LogOperation operation, Client client) {
        Map<String, Position> positions = client.polls;
        // An indeterminate transaction lacks the results of its last polls, but any other may lack those of its first.
        boolean mayHaveMoved = client.subscribes
                || (operation.hidesPolls() && operation.recorded().ok());
        if (mayHaveMoved || !operation.from().isEmpty()) positions.clear();
        operation
                .from()
                .forEach((key, from) -> positions.put(
                        key,
                        new Position(
                                from - 1,
                                operation.index(),
                                () -> "when it asked for the messages from offset " + from,
                                true)));
        Map<String, Position> afterAbort = new HashMap<>();
        for (List<LogOperation.Entry> batch : operation.batches()) {
            positions.keySet().removeAll(operation.rebalanced());
            for (LogOperation.Entry entry : batch) {
                long offset = Objects.requireNonNull(entry.offset());
                Position before = positions.put(entry.key(), after(operation, offset));
                afterAbort.computeIfAbsent(entry.key(), key -> rewound(operation, offset, before));
                if (before != null) {
                    judgeStep(operation, entry, before);
                } else if (!operation.from().isEmpty()) {
                    anomaly(
                            "unrequested-key",
                            polled(operation, entry) + ", but did not ask for that key.",
                            entry,
                            operation.index());
                }
            }
        }
        if (operation.recorded().failed()) positions.putAll(afterAbort);
        if (operation.hidesPolls()) positions.clear();
        // A request for a log that gave nothing does not say where the next poll starts.
        operation.from().keySet().stream()
                .filter(key -> !afterAbort.containsKey(key))
                .forEach(positions::remove);
    }

    /** Returns where an abort leaves a consumer whose transaction first polled this offset. */
    private static Position rewound(LogOperation aborted, long offset, @Nullable Position before) {
        boolean isExact = before != null && before.isExact();
        return new Position(
                isExact ? before.offset() : offset - 1,
                aborted.index(),
                () -> "after #" + aborted.index() + " had polled from offset " + offset + " and aborted",
                isExact);
    }

    private void judgeStep(LogOperation operation, LogOperation.Entry entry, Position before) {
        long offset = Objects.requireNonNull(entry.offset());
        MessageLog.Placed next = logs.get(entry.key()).after(before.offset());
        if (offset <= before.offset() && before.isExact()) {
            anomaly(
                    "nonmonotonic-poll",
                    polled(operation, entry) + ", " + before.reason().get() + ".",
                    entry,
                    before.operation(),
                    operation.index());
        } else if (next != null && next.offset() < offset) {
            String summary = polled(operation, entry) + ", " + before.reason().get() + ": it skipped " + next.message()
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
