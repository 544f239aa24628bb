package io.minos.checker.rule.ledger;

import io.minos.checker.rule.ledger.LedgerVerifier.Move;
import io.minos.checker.verdict.Anomaly;
import java.util.List;

/** What is known of a {@link Ledger} at one level. */
sealed interface LedgerFinding {
    /**
     * @param lost the indices of the writes that the explanation undoes
     * @param proved whether the explanation was replayed, or is a direct comparison
     * @param inRealTime whether it respects real time, so that it agrees with such explanations of other ledgers
     * @param order empty unless each read has one point in it
     */
    record Explained(List<Long> lost, boolean proved, boolean inRealTime, List<Move> order) implements LedgerFinding {
        Explained(List<Long> lost, boolean proved, boolean inRealTime) {
            this(lost, proved, inRealTime, List.of());
        }
    }

    record Refuted(List<Anomaly> anomalies) implements LedgerFinding {}

    /** The search reached its limit. */
    record Undecided() implements LedgerFinding {}
}
