package io.minos.verifier.history;

import io.minos.verifier.action.KeyInstructions;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All that the verifier takes from a history.
 *
 * @param fingerprint tells this history from others, however its file was saved
 * @param lines the number of its lines
 * @param operations in the order of their ids
 * @param responses the number of the store's responses by {@code f}, whether the verifier knows them or not
 */
public record ParsedHistory(
        HistoryHeader header,
        String fingerprint,
        long lines,
        List<RecordedOperation> operations,
        List<Disturbance> disturbances,
        Map<String, Long> responses) {
    public ParsedHistory with(List<RecordedOperation> others) {
        return new ParsedHistory(header, fingerprint, lines, others, disturbances, responses);
    }

    /**
     * Returns whether the store has revisions. Unless the first line says so or denies it, the store has none only if
     * writes were acknowledged and none has one. A single response without a revision says nothing about revisions.
     */
    public boolean hasRevisions() {
        Predicate<RecordedOperation> puts = one -> one.outcome() == RecordedOperation.Outcome.ANSWERED
                && one.refusal() == null
                && !one.hasFailedCondition()
                && one.instruction().contains(KeyInstructions.Put.class::isInstance);
        Predicate<RecordedOperation> hasOne = one -> one.revision() != 0;
        return !header.lacksRevisions()
                && (header.hasRevisions()
                        || operations.stream().anyMatch(hasOne.and(puts))
                        || (operations.stream().noneMatch(puts)
                                && operations.stream().anyMatch(hasOne)));
    }
}
