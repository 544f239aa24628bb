package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.FinalReadSelection;
import io.minos.checker.interop.Recorded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Every committed message is polled in the end. A message that no final poll returned is lost if those polls reached
 * the end of its log; if they stopped before, the verdict is UNKNOWN.
 */
final class FinalPolls {
    /** @param keys the logs that the poll was for; null: all */
    private record Poll(LogOperation operation, @Nullable Set<String> keys) {
        boolean covers(String key) {
            return keys == null || keys.contains(key);
        }

        boolean returnedNothingOf(String key) {
            return operation.polled().stream().noneMatch(entry -> entry.key().equals(key));
        }
    }

    private final Map<String, MessageLog> logs;
    private final Ruling ruling;
    private final boolean marked;
    /**
     * The successful polls that began after the last acknowledged send, and are marked as final if any are. Latest
     * first.
     */
    private final List<Poll> polls = new ArrayList<>();

    FinalPolls(List<LogOperation> operations, Map<String, MessageLog> logs, Ruling ruling) {
        this.logs = logs;
        this.ruling = ruling;
        long quiet = operations.stream().filter(send -> send.recorded().ok() && !send.sent().isEmpty())
                .mapToLong(send -> send.recorded().returned()).max().orElse(Long.MIN_VALUE);
        marked = operations.stream().anyMatch(operation -> operation.recorded().finalPhase());
        Map<String, Set<String>> assigned = new HashMap<>();
        Set<String> finalProcesses = new HashSet<>();
        for (LogOperation operation : operations) {
            Recorded recorded = operation.recorded();
            if (recorded.finalPhase()) finalProcesses.add(recorded.process());
            if (operation.assigns() && recorded.ok()) assigned.put(recorded.process(), operation.assigned());
            boolean isFinal = recorded.invoked() > quiet && (!marked || finalProcesses.contains(recorded.process()));
            if (!operation.polls() || !isFinal || !operation.hasPollResults()) continue;
            polls.add(new Poll(operation, operation.from().isEmpty() ? assigned.get(recorded.process())
                    : operation.from().keySet()));
        }
        Collections.reverse(polls);
    }

    /**
     * Polls that name their offsets have read each node from the beginning. Consumers that share the logs count
     * together.
     */
    void judge(List<String> nodes) {
        Map<String, List<Poll>> byNode = polls.stream().collect(
                Collectors.groupingBy(poll -> String.valueOf(poll.operation().recorded().node()), TreeMap::new,
                        Collectors.toList()));
        FinalReadSelection.unread(nodes, byNode.keySet()).forEach(ruling::doubt);
        boolean fromBeginning = polls.stream().allMatch(poll -> poll.operation().recorded().finalPhase()
                && !poll.operation().from().isEmpty());
        if (!nodes.isEmpty() && !polls.isEmpty() && fromBeginning) byNode.forEach(this::judgeNode);
        else logs.forEach((key, log) -> judgeMissing(key, log.unseen(), polls, ""));
    }

    private void judgeNode(String node, List<Poll> ofNode) {
        Map<String, Set<String>> seen = new HashMap<>();
        for (Poll poll : ofNode) {
            for (LogOperation.Entry entry : poll.operation().polled()) {
                seen.computeIfAbsent(entry.key(), absent -> new HashSet<>()).add(entry.message());
            }
        }
        logs.forEach((key, log) -> {
            Set<String> messages = seen.getOrDefault(key, Set.of());
            List<MessageLog.Sent> missing = log.committed().stream()
                    .filter(send -> send.operation().ok() && !messages.contains(send.message())).toList();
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
            long offset = send.offset() == null ? Long.MAX_VALUE : send.offset();
            Poll due = ofKey.stream()
                    .filter(poll -> poll.operation().from().getOrDefault(key, Long.MIN_VALUE) <= offset)
                    .findFirst().orElse(ofKey.get(0));
            String summary = logs.get(key).describe(send) + ", and the final polls" + whose
                    + " reached the end of that log without it (#" + due.operation().index() + ").";
            ruling.anomaly("lost", summary, key, List.of(send.operation().index(), due.operation().index()), List.of());
        }
    }
}
