package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.Optional;

/**
 * Judges one promise. Stateless, so that one instance may serve many histories and threads. Pure: the same history and an
 * ample budget give the same result.
 */
public interface Check {
    /** "linearizable-register", "set", "watch", … */
    String name();

    /** Whether the history holds anything the promise is about; a check that is not concerned says UNKNOWN when asked all the same. */
    default boolean concerns(History history) {
        return true;
    }

    /**
     * Returns why the check cannot look at what it is about in this history. If there is a reason, a result without
     * anomalies is reported as skipped and not as VALID.
     */
    default Optional<String> skipReason(History history) {
        return Optional.empty();
    }

    /**
     * Returns whether the check decides by itself which writes a fault may have undone in a store that is not durable.
     * A loss then excuses none of its violations. Faults that the guarantees exclude still do.
     */
    default boolean modelsLosses() {
        return false;
    }

    /** {@code millis} of the result is 0: the judge measures it. */
    CheckResult check(History history, Budget budget);
}
