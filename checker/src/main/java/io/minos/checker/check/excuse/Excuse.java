package io.minos.checker.check.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An excuse that was granted.
 *
 * @param node whose crash, exit or votes are excused; empty for a violation
 * @param what the logged line, the signal or exit status, or the summary of the violation
 * @param nanos when it was observed; {@link Long#MAX_VALUE} if that is not known
 * @param fromNanos when the period of the excuse begins
 * @param toNanos when it ends; {@link Long#MAX_VALUE} if it lasts
 * @param because the reason of the rule that granted it
 */
public record Excuse(
        Subject subject,
        String node,
        String what,
        long nanos,
        FaultRecord fault,
        long fromNanos,
        long toNanos,
        String because) {

    /** The fact of a check's result that lists its excuses as data. */
    public static final String FACT = "excuses";
    /** The fact with a sentence about the violations that were excused. */
    public static final String EXCUSED = "excused";
    /** The fact with the number of those violations. A run has the sum of its checks under the same name. */
    public static final String EXCUSED_COUNT = "excusedViolationCount";
    /** The fact of a result that has judged nothing besides, and counts as skipped. */
    public static final String WHOLLY_EXCUSED = "whollyExcused";

    /** What is excused. */
    public enum Subject {
        /** A crash in a node's log. */
        CRASH,
        /** An exit of a node. */
        EXIT,
        /** A node's start without the votes that it had cast. */
        VOTES,
        /** A violation that a lost write can explain, in a store whose writes are not durable. */
        LOSS,
        /** A violation after a fault that the guarantees do not cover. */
        VIOLATION
    }

    /** Adds the excuses to a result, if there are any. */
    public static void record(List<Excuse> excuses, Ruling ruling) {
        if (!excuses.isEmpty()) {
            ruling.fact(FACT, excuses.stream().map(Excuse::fields).toList());
        }
    }

    private Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", subject.name().toLowerCase(Locale.ROOT));
        if (!node.isEmpty()) fields.put("node", node);
        fields.put("what", what);
        if (nanos != Long.MAX_VALUE) fields.put("nanos", nanos);
        fields.put("fault", fault.id());
        fields.put("fromNanos", fromNanos);
        if (toNanos != Long.MAX_VALUE) fields.put("toNanos", toNanos);
        fields.put("because", because);
        return fields;
    }

    /** Returns the excuse as a part of a sentence. */
    public String clause() {
        return switch (subject) {
            case CRASH, VOTES -> ofNode();
            case EXIT -> ofNode() + " (" + what + ")";
            case LOSS -> "after fault " + cause() + ", since " + because + ": " + what;
            case VIOLATION -> "after fault " + cause() + ", which the guarantees do not cover: " + what;
        };
    }

    private String ofNode() {
        return node + (nanos == Long.MAX_VALUE ? "" : " at " + seconds(nanos)) + " under " + cause() + ", because "
                + because;
    }

    private String cause() {
        return fault.describe();
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
