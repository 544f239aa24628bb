package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A valid order of operations, or its end, with the states that are possible at each step.
 *
 * @param omitted how many earlier steps of the order are not listed
 * @param before the state before the first step that is listed
 * @param blocked the operations that would have to come next, and why they cannot; empty if it is complete
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Linearization(long omitted, String before, List<Step> steps, List<Impasse.Next> blocked) {
    public Linearization {
        before = Brief.of(before);
        steps = Parts.list(steps);
        blocked = Parts.list(blocked);
    }

    /**
     * One operation of the order.
     *
     * @param operation the index of its invocation
     * @param states the state after it in this order, then a few others that are possible before the next step
     */
    public record Step(long operation, List<String> states) {
        public Step {
            states = Brief.each(states);
        }
    }
}
