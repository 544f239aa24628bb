package io.minos.checker.rule.ledger;

import io.minos.checker.history.Operation;
import java.util.List;

/**
 * What one operation requires of the counters or accounts of a {@link Ledger}, and what it adds to them. A state is an
 * array with two numbers for each key: its sum, and then 1 if the key exists.
 *
 * @param conditions what its response tells of the state before it
 * @param changes none if it only reads
 * @param isFinal whether it must follow every earlier acknowledged write, and every undo of a write to its keys
 */
record Posting(Operation operation, List<Condition> conditions, List<Change> changes, boolean isFinal) {
    /** The key's sum lies within the bounds, or, if that is allowed, the key is missing. */
    record Condition(int key, long least, long most, boolean allowsMissing) {
        static Condition exactly(int key, long sum) {
            return new Condition(key, sum, sum, false);
        }

        static Condition missing(int key) {
            return new Condition(key, Long.MAX_VALUE, Long.MIN_VALUE, true);
        }

        boolean requiresMissing() {
            return least > most;
        }

        boolean holds(long[] state) {
            return state[2 * key + 1] == 0 ? allowsMissing : least <= state[2 * key] && state[2 * key] <= most;
        }
    }

    /** @param opens whether it makes the key exist */
    record Change(int key, long amount, boolean opens) {}

    Posting {
        conditions = List.copyOf(conditions);
        changes = List.copyOf(changes);
    }

    /** Returns the same posting in a ledger that has so many more keys before its own. */
    Posting shifted(int keys) {
        return new Posting(
                operation,
                conditions.stream()
                        .map(one -> new Condition(one.key() + keys, one.least(), one.most(), one.allowsMissing()))
                        .toList(),
                changes.stream()
                        .map(one -> new Change(one.key() + keys, one.amount(), one.opens()))
                        .toList(),
                isFinal);
    }

    long invoked() {
        return operation.index();
    }

    long completed() {
        return operation.completed();
    }

    /** Returns the event that a window must not end before, if it is to undo this write. */
    long losableSince() {
        return operation.ok() ? completed() : invoked();
    }

    boolean writes() {
        return !changes.isEmpty();
    }

    boolean writes(int key) {
        for (Change change : changes) if (change.key() == key) return true;
        return false;
    }

    boolean readsKeyOf(Posting write) {
        for (Condition condition : conditions) if (write.writes(condition.key())) return true;
        return false;
    }

    boolean holds(long[] state) {
        for (Condition condition : conditions) if (!condition.holds(state)) return false;
        return true;
    }

    /** Returns the state after its commit, or after its undo. */
    long[] applied(long[] state, boolean undo) {
        long[] next = state.clone();
        int sign = undo ? -1 : 1;
        for (Change change : changes) {
            next[2 * change.key()] += sign * change.amount();
            if (change.opens()) next[2 * change.key() + 1] += sign;
        }
        return next;
    }
}
