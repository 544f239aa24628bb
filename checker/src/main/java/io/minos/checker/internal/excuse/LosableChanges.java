package io.minos.checker.internal.excuse;

import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows from when on a fault had something to undo of a key, a lease or a lock. That is when the first change of it was
 * acknowledged, or was requested if it is indeterminate.
 */
final class LosableChanges {
    /** By the name of a key or a lock, or the id of a lease. */
    private final Map<Object, Long> firstNanos = new HashMap<>();
    private long firstOfAllNanos = Long.MAX_VALUE;

    static LosableChanges of(History history) {
        return history.derived(LosableChanges.class, LosableChanges::new);
    }

    private LosableChanges(History history) {
        for (Operation operation : history.operations()) {
            if (!mayChange(operation)) {
                continue;
            }
            long nanos = operation.ok() ? operation.completedNanos() : operation.invokedNanos();
            firstOfAllNanos = Math.min(firstOfAllNanos, nanos);
            // A key goes with its lease and depends on its lock, so their changes count as its own.
            List<Object> subjects = subjects(operation);
            long first = operation.action() instanceof Action.Txn ? nanos : Math.min(nanos, firstOf(subjects));
            subjects.forEach(subject -> firstNanos.merge(subject, first, Math::min));
        }
    }

    private static boolean mayChange(Operation operation) {
        Effects effects = operation.effects();
        return effects.isOfKeys() ? operation.mayHaveChanged() : !operation.failed()
                && effects.change() != Effects.Change.READ_ONLY && effects.subject() != Effects.Subject.STREAM;
    }

    private static List<Object> subjects(Operation operation) {
        List<Object> subjects = new ArrayList<>(operation.effects().keys());
        if (operation.action() instanceof LeaseAction action) {
            subjects.add(action.lease());
        } else if (operation.action() instanceof LockAction.Try attempt) {
            subjects.addAll(List.of(attempt.lock(), attempt.lease()));
        } else if (operation.action() instanceof LockAction.GuardedWrite write) {
            subjects.add(write.holder());
        }
        return subjects;
    }

    private long firstOf(List<Object> subjects) {
        return subjects.stream().mapToLong(subject -> firstNanos.getOrDefault(subject, Long.MAX_VALUE)).min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns {@link Long#MAX_VALUE} if the history changes nothing. */
    long firstOfAllNanos() {
        return firstOfAllNanos;
    }

    /**
     * Returns the time of the first change whose loss can affect these keys and operations. The loss of any change
     * sets the revision back, so it can affect a response that has one.
     */
    long firstNanos(List<String> keys, List<Operation> operations) {
        List<Object> subjects = new ArrayList<>(keys);
        operations.forEach(operation -> subjects.addAll(subjects(operation)));
        boolean hasRevisions = operations.stream().anyMatch(operation -> operation.revision() > 0);
        return subjects.isEmpty() || hasRevisions ? firstOfAllNanos : firstOf(subjects);
    }
}
