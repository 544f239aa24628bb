package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.FinalReadSelection;
import io.minos.checker.history.imported.Recorded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Every committed message is polled in the end, and by consumers that start again from the beginning if there are any.
 * A message that they did not return is lost if they reached the end of its log; if they stopped before, and no other
 * poll returned it, the verdict is UNKNOWN.
 */
final class FinalPolls {
    /**
     * @param keys the logs that the poll was for; null: all
     * @param rewound those that its consumer has been reading from the beginning since the last send
     * @param seek the operation that rewound them
     */
    private record Poll(
            LogOperation operation,
            @Nullable Set<String> keys,
            Set<String> rewound,
            long seek,
            Map<String, List<LogOperation.Entry>> byKey) {
        Poll(LogOperation operation, @Nullable Set<String> keys, Set<String> rewound, long seek) {
            this(
                    operation,
                    keys,
                    rewound,
                    seek,
                    operation.polled().stream().collect(Collectors.groupingBy(LogOperation.Entry::key)));
        }

        boolean covers(String key) {
            return keys == null || keys.contains(key);
        }

        boolean returnedNothingOf(String key) {
            return !byKey.containsKey(key);
        }
    }

    private final Map<String, MessageLog> logs;
    private final Ruling ruling;
    private final boolean marked;
    private final boolean hidesPolls;
    /** Whether an empty poll may only mean that another consumer of the group has the log, or has had its messages. */
    private final boolean sharesLogs;
    /**
     * The successful polls that began after the last acknowledged send, and are marked as final if any are. Latest
     * first.
     */
    private final List<Poll> polls = new ArrayList<>();

    FinalPolls(List<LogOperation> operations, Map<String, MessageLog> logs, boolean hidesPolls, Ruling ruling) {
        this.logs = logs;
        this.hidesPolls = hidesPolls;
        this.ruling = ruling;
        sharesLogs = hidesPolls
                || operations.stream()
                                .filter(LogOperation::subscribes)
                                .map(subscribe -> subscribe.recorded().process())
                                .distinct()
                                .count()
                        > 1;
        long lastSend = lastSend(operations, Recorded::ok);
        // A seek marks the final polls only if the load is over.
        Predicate<LogOperation> isMark = one -> one.recorded().finalPhase()
                && (!one.seeksToBeginning() || one.recorded().invoked() > lastSend);
        marked = operations.stream().anyMatch(isMark);
        // Until it aborts, a transaction hides the messages behind its own.
        long quiet = marked ? lastSend : Math.max(lastSend, lastSend(operations, Recorded::failed));
        Map<String, Set<String>> assigned = new HashMap<>();
        Map<String, Set<String>> rewound = new HashMap<>();
        Map<String, Long> seeks = new HashMap<>();
        Set<String> finalProcesses = new HashSet<>();
        for (LogOperation operation : operations) {
            Recorded recorded = operation.recorded();
            String process = recorded.process();
            if (isMark.test(operation)) finalProcesses.add(process);
            if (operation.assigns() && recorded.ok()) {
                assigned.put(process, operation.assigned());
                Set<String> kept = new HashSet<>(
                        operation.seeksToBeginning() && isMark.test(operation)
                                ? operation.assigned()
                                : rewound.getOrDefault(process, Set.of()));
                kept.retainAll(operation.subscribes() ? Set.of() : operation.assigned());
                rewound.put(process, kept);
                if (operation.seeksToBeginning()) seeks.put(process, operation.index());
            }
            if (operation.hidesPolls()) rewound.remove(process);
            boolean isFinal = recorded.invoked() > quiet && (!marked || finalProcesses.contains(process));
            if (!operation.polls() || !isFinal || !recorded.ok() || !operation.hasPollResults()) continue;
            polls.add(
                    operation.from().isEmpty()
                            ? new Poll(
                                    operation,
                                    assigned.get(process),
                                    rewound.getOrDefault(process, Set.of()),
                                    seeks.getOrDefault(process, -1L))
                            : new Poll(operation, operation.from().keySet(), Set.of(), -1));
        }
        Collections.reverse(polls);
    }

    private static long lastSend(List<LogOperation> operations, Predicate<Recorded> outcome) {
        return operations.stream()
                .filter(send -> outcome.test(send.recorded()) && !send.sent().isEmpty())
                .mapToLong(send -> send.recorded().returned())
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /**
     * Polls that name their offsets have read each node from the beginning. Consumers that share the logs count
     * together.
     */
    void judge(List<String> nodes) {
        Map<String, List<Poll>> byNode = polls.stream()
                .collect(Collectors.groupingBy(
                        poll -> String.valueOf(poll.operation().recorded().node()), TreeMap::new, Collectors.toList()));
        FinalReadSelection.unread(nodes, byNode.keySet()).forEach(ruling::doubt);
        boolean fromBeginning = polls.stream()
                .allMatch(poll -> poll.operation().recorded().finalPhase()
                        && !poll.operation().from().isEmpty());
        if (!nodes.isEmpty() && !polls.isEmpty() && fromBeginning) byNode.forEach(this::judgeNode);
        else logs.forEach(this::judgeLog);
    }

    private void judgeLog(String key, MessageLog log) {
        List<Poll> rewound =
                polls.stream().filter(poll -> poll.rewound().contains(key)).toList();
        if (!rewound.isEmpty() && rewound.get(0).returnedNothingOf(key)) {
            judgeRewound(key, log, rewound);
        } else if (!marked && !log.unseen().isEmpty() && sharesLogs) {
            ruling.doubt("no final poll reached the end of log " + key + " from its beginning, which leaves "
                    + Quantity.of(log.unseen().size(), "committed message") + " to other consumers");
        } else {
            judgeMissing(key, log.unseen(), polls, "");
        }
    }

    /** @param rewound the polls of the consumers that started again, of which the last found nothing more */
    private void judgeRewound(String key, MessageLog log, List<Poll> rewound) {
        Set<String> seen = messages(rewound, key);
        // Without hidden polls, the log itself reports the messages that every consumer skipped.
        judgeMissing(
                key,
                log.committed().stream()
                        .filter(send -> !seen.contains(send.message()) && (hidesPolls || !log.isSkippedByAll(send)))
                        .toList(),
                rewound,
                "");
        Poll last = rewound.get(0);
        int behind = seen.size()
                - messages(
                                rewound.stream()
                                        .filter(poll -> poll.seek() == last.seek())
                                        .toList(),
                                key)
                        .size();
        if (behind > 0) {
            ruling.doubt("the last final poll, #" + last.operation().index() + ", may have lagged: its consumer lacks "
                    + Quantity.of(behind, "message") + " of log " + key + " that other final polls returned");
        }
    }

    private static Set<String> messages(List<Poll> polls, String key) {
        return polls.stream()
                .flatMap(poll -> poll.byKey().getOrDefault(key, List.of()).stream())
                .map(LogOperation.Entry::message)
                .collect(Collectors.toSet());
    }

    private void judgeNode(String node, List<Poll> ofNode) {
        logs.forEach((key, log) -> {
            Set<String> messages = messages(ofNode, key);
            List<MessageLog.Sent> missing = log.committed().stream()
                    .filter(send -> send.operation().ok() && !messages.contains(send.message()))
                    .toList();
            judgeMissing(key, missing, ofNode, " of " + node);
        });
    }

    private void judgeMissing(String key, List<MessageLog.Sent> missing, List<Poll> finals, String whose) {
        if (missing.isEmpty()) return;
        List<Poll> ofKey = finals.stream().filter(poll -> poll.covers(key)).toList();
        if (ofKey.isEmpty() || !ofKey.get(0).returnedNothingOf(key)) {
            ruling.doubt("no final poll" + whose + " reached the end of log " + key + ", which leaves "
                    + Quantity.of(missing.size(), "committed message") + " unread");
            return;
        }
        // Jepsen does not mark its final polls, but repeats them while a message is unseen.
        if (!marked && ofKey.size() == 1) {
            ruling.doubt("log " + key + " has " + Quantity.of(missing.size(), "committed message") + " unread, but #"
                    + ofKey.get(0).operation().index() + ", the only poll after the last send, may have lagged;"
                    + " poll again, or mark it with :final? true");
            return;
        }
        for (MessageLog.Sent send : missing) {
            // An indeterminate poll has no known end, but the load is over when marked polls begin.
            boolean isPartOfLoad = marked && send.committedAt() == Recorded.NEVER;
            if (!isPartOfLoad
                    && send.committedAt() > ofKey.get(0).operation().recorded().invoked()) {
                ruling.doubt(logs.get(key).describe(send) + ", but perhaps only after the final polls");
                continue;
            }
            long offset = send.offset() == null ? Long.MAX_VALUE : send.offset();
            Poll due = ofKey.stream()
                    .filter(poll -> poll.operation().from().getOrDefault(key, Long.MIN_VALUE) <= offset)
                    .findFirst()
                    .orElse(ofKey.get(0));
            String summary = logs.get(key).describe(send) + ", and the final polls" + whose
                    + " reached the end of that log without it (#"
                    + due.operation().index() + ").";
            ruling.anomaly(
                    "lost",
                    summary,
                    key,
                    List.of(send.operation().index(), due.operation().index()),
                    List.of());
        }
    }
}
