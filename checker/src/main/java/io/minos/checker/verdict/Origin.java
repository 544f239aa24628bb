package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/**
 * When the damage that an anomaly shows arose: after the last observation that was right, and before the first that was
 * wrong. Times count from the start of the run.
 *
 * @param operation the name of the request whose response is wrong or whose write is lost; empty if there is none
 * @param keys some of the keys that are concerned
 * @param nodes those that have crashed or answered
 * @param suspects the faults that can have caused it, in order of time
 * @param passing whether the write that a response misses showed again later, so that it is not lost
 * @param relaxations those that its key needs, or {@code none} if none suffice; empty if there was no search
 * @param explanations the sets of relaxations, with their faults, that make all keys legal; the first is the likeliest
 * @param name the relaxation that names the anomaly, since the verifier has accepted an order with it; {@code none}
 *     if only its symptom may be stated; empty if its kind says what a check has observed, and in older results
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Origin(
        long rightNanos,
        long wrongNanos,
        String operation,
        List<String> keys,
        List<String> nodes,
        List<Suspect> suspects,
        boolean passing,
        List<String> relaxations,
        List<List<String>> explanations,
        String name) {
    public Origin(
            long rightNanos,
            long wrongNanos,
            String operation,
            List<String> keys,
            List<String> nodes,
            List<Suspect> suspects,
            boolean passing,
            List<String> relaxations,
            List<List<String>> explanations) {
        this(rightNanos, wrongNanos, operation, keys, nodes, suspects, passing, relaxations, explanations, "");
    }

    public Origin(
            long rightNanos,
            long wrongNanos,
            String operation,
            List<String> keys,
            List<String> nodes,
            List<Suspect> suspects,
            boolean passing) {
        this(rightNanos, wrongNanos, operation, keys, nodes, suspects, passing, List.of(), List.of());
    }

    public Origin {
        operation = Objects.requireNonNullElse(operation, "");
        keys = Parts.list(keys);
        nodes = Parts.list(nodes);
        suspects = Parts.list(suspects);
        relaxations = Parts.list(relaxations);
        explanations = Parts.list(explanations);
        name = Objects.requireNonNullElse(name, "");
    }

    /**
     * A fault of the span.
     *
     * @param fault its id
     * @param family what it has in common with similar faults, such as {@code restart}; baselines store this word
     * @param dropped the newest changes to files that it has dropped, each in words
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Suspect(String fault, String family, List<String> dropped) {
        public Suspect {
            fault = Objects.requireNonNullElse(fault, "");
            family = Objects.requireNonNullElse(family, "");
            dropped = Brief.each(dropped);
        }
    }
}
