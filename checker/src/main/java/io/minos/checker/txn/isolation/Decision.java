package io.minos.checker.txn.isolation;

import io.minos.checker.verdict.Anomaly;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the search says about a history and an isolation level. */
public sealed interface Decision {
    /**
     * An order explains the history, and the verifier has replayed it.
     *
     * @param lost the ids of the transactions that faults undo in this order; none if an order without losses exists
     * @param order null if another engine has found it
     */
    record Proved(List<Long> lost, @Nullable FoundOrder order) implements Decision {
        public Proved {
            lost = List.copyOf(lost);
        }
    }

    /** No order explains the history, as the few transactions of the anomaly show. */
    record Refuted(Anomaly anomaly) implements Decision {}

    /** The budget ran out, or the values do not tell which write a read observed. */
    record Undecided(String reason) implements Decision {}
}
