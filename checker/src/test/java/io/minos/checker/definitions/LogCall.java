package io.minos.checker.definitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One operation of Jepsen's Kafka workload, with nothing but what its client records. */
final class LogCall {
    static final int NO_OFFSET = -1;

    record Message(int key, int value, int offset) {}

    /** A send of one message, or a poll with the messages that it returned. */
    record Step(boolean isSend, List<Message> messages, boolean hasResult) {}

    final int process;
    final String f;
    final int invoked;
    final List<Step> steps = new ArrayList<>();
    /** The logs of an assign or a subscribe. */
    final Set<Integer> keys = new TreeSet<>();

    final Set<Integer> rebalanced = new TreeSet<>();
    boolean seeksToBeginning;
    String type = "info";
    int completed;

    LogCall(int process, String f, int invoked) {
        this.process = process;
        this.f = f;
        this.invoked = invoked;
    }

    List<Message> sent() {
        return steps.stream()
                .filter(Step::isSend)
                .flatMap(step -> step.messages().stream())
                .toList();
    }

    List<Message> polled() {
        return steps.stream()
                .filter(step -> !step.isSend())
                .flatMap(step -> step.messages().stream())
                .toList();
    }

    static String edn(List<LogCall> calls) {
        var lines = new TreeMap<Integer, String>();
        for (LogCall call : calls) {
            lines.put(call.invoked, call.event(false));
            lines.put(call.completed, call.event(true));
        }
        return String.join("", lines.values());
    }

    private String event(boolean completes) {
        String value = steps.isEmpty()
                ? keys.toString()
                : steps.stream()
                        .map(step -> text(step, completes && step.hasResult()))
                        .toList()
                        .toString();
        return "{:process " + process + " :type :" + (completes ? type : "invoke") + " :f :" + f + " :value " + value
                + (seeksToBeginning ? " :seek-to-beginning? true" : "")
                + (completes && !rebalanced.isEmpty() ? " :rebalance-log [{:keys " + rebalanced + "}]" : "") + "}\n";
    }

    private static String text(Step step, boolean withResult) {
        if (step.isSend()) {
            Message sent = step.messages().get(0);
            return "[:send " + sent.key() + " " + (withResult ? pair(sent) : Integer.toString(sent.value())) + "]";
        }
        if (!withResult) return "[:poll]";
        return step.messages().stream()
                .collect(Collectors.groupingBy(Message::key, Collectors.mapping(LogCall::pair, Collectors.toList())))
                .entrySet()
                .stream()
                .map(log -> log.getKey() + " " + log.getValue())
                .collect(Collectors.joining(" ", "[:poll {", "}]"));
    }

    private static String pair(Message message) {
        return "[" + (message.offset() == NO_OFFSET ? "nil" : Integer.toString(message.offset())) + " "
                + message.value() + "]";
    }
}
