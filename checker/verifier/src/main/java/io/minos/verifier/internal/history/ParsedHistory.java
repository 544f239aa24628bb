package io.minos.verifier.internal.history;

import java.util.List;
import java.util.Map;

/**
 * All that the verifier takes from a history.
 *
 * @param fingerprint tells this history from others, however its file was saved
 * @param lines the number of its lines
 * @param operations in the order of their ids
 * @param responses the number of the store's responses by {@code f}, whether the verifier knows them or not
 */
public record ParsedHistory(HistoryHeader header, String fingerprint, long lines, List<RecordedOperation> operations,
        List<Disturbance> disturbances, Map<String, Long> responses) {}
