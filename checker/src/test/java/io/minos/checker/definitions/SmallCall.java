package io.minos.checker.definitions;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** An operation in Jepsen's terms. Its values are numbers, texts in EDN, lists, maps or null. */
record SmallCall(
        int process,
        String f,
        Object asked,
        Object answered,
        String type,
        int invoked,
        int completed,
        boolean isFinal) {
    boolean ok() {
        return type.equals("ok");
    }

    boolean failed() {
        return type.equals("fail");
    }

    /** Returns whether it had taken effect when the other one began. */
    boolean precedes(SmallCall other) {
        return ok() && completed < other.invoked;
    }

    /** Returns whether the other one can have seen it. */
    boolean mayPrecede(SmallCall other) {
        return !failed() && invoked < other.completed;
    }

    static List<SmallCall> with(List<SmallCall> calls, Predicate<SmallCall> chosen) {
        return calls.stream().filter(chosen).toList();
    }

    static String edn(List<SmallCall> calls) {
        var lines = new TreeMap<Integer, String>();
        for (SmallCall call : calls) {
            lines.put(call.invoked, call.event("invoke", call.asked));
            lines.put(call.completed, call.event(call.type, call.ok() ? call.answered : call.asked));
        }
        return String.join("", lines.values());
    }

    private String event(String eventType, Object value) {
        return "{:process " + process + " :type :" + eventType + " :f :" + f + " :value "
                + String.valueOf(value).replace("null", "nil").replace('=', ' ') + (isFinal ? " :final? true" : "")
                + "}\n";
    }
}
