package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore.View;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The instructions of etcd's locks and elections. Each candidate has a key under one prefix, and the oldest of these
 * keys is first (client/v3/concurrency).
 */
public final class QueueInstructions {
    public static final String NO_LEADER = "election-no-leader";
    public static final String NOT_LEADER = "election-not-leader";

    private QueueInstructions() {}

    private static @Nullable KeyEntry oldest(Execution execution, KeySpan keys) {
        return execution.range(keys).stream()
                .min(Comparator.comparingLong(KeyEntry::create))
                .orElse(null);
    }

    /**
     * Claims who owns a lock in etcd's recipe, which is the oldest key under the lock's prefix.
     *
     * @param owner null if the response only says that the contender does not own the lock
     * @param create the create revision of the contender's key
     */
    public record Owner(
            KeySpan keys,
            String contender,
            long create,
            @Nullable KeyEntry owner) implements Instruction {
        @Override
        public void perform(Execution execution) {
            KeyEntry oldest = oldest(execution, keys);
            // Without revisions, a store says only which key owns the lock.
            boolean agrees = oldest != null
                    && (owner == null
                            ? !oldest.key().equals(contender)
                            : execution.contract().revisions()
                                    ? execution.contract().agrees(owner, oldest)
                                    : owner.key().equals(oldest.key()));
            execution.require(
                    agrees,
                    new Cell.OfKey(oldest == null ? contender : oldest.key()),
                    () -> "it names " + (owner == null ? "another key" : owner.key()) + " as the lock's owner, but "
                            + (oldest == null ? "the lock is free" : "the owner is " + oldest.key() + ", " + oldest));
            KeyEntry own = execution.get(contender);
            execution.require(
                    execution.contract().agrees(create, own == null ? 0 : own.create()),
                    new Cell.OfKey(contender),
                    () -> contender + " was not created at revision " + create);
        }
    }

    /** Claims who is first, unless the store has refused the request because it has no candidate. */
    public record Leader(
            KeySpan keys, boolean answered, @Nullable KeyEntry shown) implements Instruction {
        @Override
        public void perform(Execution execution) {
            KeyEntry oldest = oldest(execution, keys);
            execution.refuseIf(oldest == null, NO_LEADER, new Cell.OfKey(keys.first()));
            if (answered && oldest != null) execution.requireEntry(oldest.key(), shown, oldest);
        }
    }

    /**
     * Claims that a candidate has entered the queue, and that all older keys are gone. A campaign does not look at its
     * own key again, so only a lock also claims that this key still exists.
     *
     * @param entry the step that has made the candidate's key, or found it
     * @param create the create revision that the response states; 0 if it states none
     */
    public record Acquired(KeySpan keys, String candidate, Instruction.Begin entry, long create, boolean exists)
            implements Instruction {
        @Override
        public void perform(Execution execution) {
            var cell = new Cell.OfKey(candidate);
            Integer entered = entry.position(execution);
            KeyEntry own =
                    entered == null ? null : execution.store().get(candidate, new View(Long.MAX_VALUE, entered + 1));
            if (own == null) throw new Mismatch(cell, () -> candidate + " has not entered the queue");
            execution.require(
                    execution.contract().agrees(create, own.create()),
                    cell,
                    () -> candidate + " was not created at revision " + create);
            KeyEntry oldest = oldest(execution, keys);
            if (oldest != null && oldest.create() < own.create()) {
                execution.require(
                        false,
                        new Cell.OfKey(oldest.key()),
                        () -> "it passes over " + oldest.key() + ", which is older");
            }
            execution.require(
                    !exists || execution.get(candidate) != null, cell, () -> "its own key " + candidate + " is gone");
        }
    }

    /** The store refuses the request if it comes to this instruction. */
    public record Refuse(String error, String key) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.refuseIf(true, error, new Cell.OfKey(key));
        }
    }
}
