package io.minos.checker.definitions;

import io.minos.checker.definitions.LogCall.Message;
import io.minos.checker.definitions.LogCall.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a correct broker can have given a history that ends with a drain, and so whether a bug is observable
 * in it. It tries every outcome of the indeterminate transactions, builds the logs, and replays the clients on them.
 */
final class KafkaDefinition {
    private final List<LogCall> calls;
    private final List<LogCall> committed;
    private final Map<Integer, List<Message>> logs = new HashMap<>();
    private final Map<Integer, Message> byValue = new HashMap<>();

    private KafkaDefinition(List<LogCall> calls, List<LogCall> committed) {
        this.calls = calls;
        this.committed = committed;
    }

    static boolean allows(List<LogCall> calls) {
        List<LogCall> open = calls.stream()
                .filter(call -> call.type.equals("info") && !call.sent().isEmpty())
                .toList();
        for (int outcomes = 0; outcomes < (1 << open.size()); outcomes++) {
            List<LogCall> committed = new ArrayList<>();
            for (LogCall call : calls) {
                if (open.contains(call) ? (outcomes >> open.indexOf(call)) % 2 == 1 : call.type.equals("ok")) {
                    committed.add(call);
                }
            }
            if (new KafkaDefinition(calls, committed).explains()) return true;
        }
        return false;
    }

    private boolean explains() {
        return buildsLogs()
                && hasCommitOrder()
                && calls.stream()
                        .map(call -> call.process)
                        .distinct()
                        .allMatch(process -> producesInOrder(process) && consumesInOrder(process));
    }

    /** The logs are what the drain read, and that is exactly what was committed. */
    private boolean buildsLogs() {
        int drainer = calls.get(calls.size() - 1).process;
        for (LogCall call : calls) {
            for (Message message : call.process == drainer ? call.polled() : List.<Message>of()) {
                List<Message> log = logs.computeIfAbsent(message.key(), key -> new ArrayList<>());
                if (!log.isEmpty() && log.get(log.size() - 1).offset() >= message.offset()) return false;
                if (byValue.put(message.value(), message) != null) return false;
                log.add(message);
            }
        }
        List<Message> sent =
                committed.stream().flatMap(call -> call.sent().stream()).toList();
        return sent.size() == byValue.size() && sent.stream().allMatch(this::isInItsLog);
    }

    private boolean isInItsLog(Message sent) {
        Message found = byValue.get(sent.value());
        return found != null
                && found.key() == sent.key()
                && (sent.offset() == LogCall.NO_OFFSET || sent.offset() == found.offset());
    }

    /** A transaction ends after those that it polled from, and after those that completed before it began. */
    private boolean hasCommitOrder() {
        List<LogCall> left = new ArrayList<>(calls);
        Set<Integer> visible = new HashSet<>();
        while (!left.isEmpty()) {
            int firstEnd = left.stream()
                    .filter(call -> !call.type.equals("info"))
                    .mapToInt(call -> call.completed)
                    .min()
                    .orElse(Integer.MAX_VALUE);
            LogCall next = left.stream()
                    .filter(call -> call.invoked < firstEnd
                            && call.polled().stream().map(Message::value).allMatch(visible::contains))
                    .findFirst()
                    .orElse(null);
            if (next == null) return false;
            left.remove(next);
            if (committed.contains(next)) next.sent().forEach(message -> visible.add(message.value()));
        }
        return true;
    }

    private boolean producesInOrder(int process) {
        List<Message> sent = committed.stream()
                .filter(call -> call.process == process)
                .flatMap(call -> call.sent().stream())
                .map(message -> byValue.get(message.value()))
                .sorted(Comparator.comparingInt(Message::key))
                .toList();
        return sent.equals(sent.stream()
                .sorted(Comparator.comparingInt(Message::key).thenComparingInt(Message::offset))
                .toList());
    }

    private boolean consumesInOrder(int process) {
        List<LogCall> own =
                calls.stream().filter(call -> call.process == process).toList();
        return logs.keySet().stream().allMatch(key -> consumesInOrder(own, key));
    }

    /** Follows all the places in the log at which the consumer may be. */
    private boolean consumesInOrder(List<LogCall> own, int key) {
        List<Message> log = logs.get(key);
        Set<Integer> anywhere = upTo(log.size());
        Set<Integer> places = anywhere;
        boolean subscribes = false;
        for (LogCall call : own) {
            if (call.steps.isEmpty() && call.type.equals("ok")) {
                subscribes = call.f.equals("subscribe");
                if (!call.keys.contains(key)) places = anywhere;
                else if (call.seeksToBeginning) places = Set.of(0);
            }
            if (subscribes) places = anywhere;
            Set<Integer> rewound = null;
            for (Step step : call.steps) {
                List<Message> batch = step.messages().stream()
                        .filter(message -> message.key() == key)
                        .toList();
                if (step.isSend() || batch.isEmpty()) continue;
                if (call.rebalanced.contains(key)) places = anywhere;
                int start = Collections.indexOfSubList(log, batch);
                if (!places.contains(start)) return false;
                if (rewound == null) rewound = places.size() == 1 ? places : upTo(start);
                places = Set.of(start + batch.size());
            }
            if (rewound != null && call.type.equals("fail")) places = rewound;
        }
        return true;
    }

    private static Set<Integer> upTo(int last) {
        return IntStream.rangeClosed(0, last).boxed().collect(Collectors.toSet());
    }
}
