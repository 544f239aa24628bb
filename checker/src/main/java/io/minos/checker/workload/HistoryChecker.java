package io.minos.checker.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import java.util.List;

/**
 * Checks any property of a workload's finished history. It must be pure, because Minos also calls it with corrupted
 * copies of the history, to see that it can fail.
 *
 * @param <O> a sealed interface of the operations' records, or a single record
 */
public non-sealed interface HistoryChecker<O> extends Specification {
    /**
     * An operation. It precedes another in real time if its {@code completed} is less than the other's {@code index}.
     *
     * @param completed {@link Long#MAX_VALUE} if it is indeterminate
     * @param type OK, FAIL if it had no effect, or INFO if it is indeterminate
     * @param result JSON's null unless it is OK
     * @param isFinal whether it was sent after the load, when all faults were healed
     */
    record Entry<O>(
            long index,
            long completed,
            String process,
            String node,
            String key,
            O request,
            Event.Type type,
            JsonNode result,
            boolean isFinal) {
        public boolean ok() {
            return type == Event.Type.OK;
        }

        /** Returns the same operation with another request and result. */
        public <T> Entry<T> with(T otherRequest, JsonNode otherResult) {
            return new Entry<>(index, completed, process, node, key, otherRequest, type, otherResult, isFinal);
        }
    }

    /**
     * A violation of the property.
     *
     * @param kind a few words, the same for all violations of one kind, by which hunts group them: {@code lost-job}
     * @param operations the indices of the operations that show it
     */
    record Violation(String kind, String message, List<Long> operations) {}

    /** Returns the violations among the operations on all keys, which are in the order of their invocations. */
    List<Violation> check(List<Entry<O>> history);
}
