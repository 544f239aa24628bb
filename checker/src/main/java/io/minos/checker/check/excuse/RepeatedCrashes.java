package io.minos.checker.check.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says each crash once. A node that cannot start crashes at every restart, and under other faults each time. If one of
 * these crashes is a violation, the others raise no doubt, because they could only be the same finding again.
 */
public final class RepeatedCrashes {
    private static final class Doubt {
        private final String sentence;
        private final String advice;
        private final Set<String> nodes = new TreeSet<>();
        private boolean mayBeBug;
        private long count;

        Doubt(String sentence, String advice) {
            this.sentence = sentence;
            this.advice = advice;
        }
    }

    private final Set<String> violations = new HashSet<>();
    private final Map<String, Doubt> doubts = new LinkedHashMap<>();

    /** @param identity the message without its numbers, and the frame */
    public void violation(String identity) {
        violations.add(identity);
    }

    /**
     * Notes a crash that is neither excused nor a violation.
     *
     * @param advice follows the sentence and the count; may be empty
     * @param mayBeBug false if the machine or Minos is known to be behind it
     */
    public void doubt(String node, String identity, String sentence, String advice, boolean mayBeBug) {
        Doubt doubt = doubts.computeIfAbsent(identity, absent -> new Doubt(sentence, advice));
        doubt.nodes.add(node);
        doubt.mayBeBug |= mayBeBug;
        doubt.count++;
    }

    public boolean hasDoubts() {
        return !doubts.isEmpty();
    }

    /** Adds one doubt for each crash that was never a violation. */
    public void addTo(Ruling ruling) {
        doubts.keySet().removeAll(violations);
        for (Doubt doubt : doubts.values()) {
            String text = doubt.sentence
                    + (doubt.count == 1
                            ? ""
                            : " (" + Quantity.of(doubt.count, "time") + " in all"
                                    + (doubt.nodes.size() == 1 ? ")" : ", on " + String.join(", ", doubt.nodes) + ")"))
                    + doubt.advice;
            if (doubt.mayBeBug) ruling.suspect(text);
            else ruling.doubt(text);
        }
    }
}
