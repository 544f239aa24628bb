package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch.Field;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.SequentialStore.View;
import io.minos.verifier.store.StoreContract;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The instructions that read and write keys. */
public final class KeyInstructions {
    /** A number that the response does not state. */
    public static final long UNSTATED = -1;

    private KeyInstructions() {}

    /** An instruction about a single key. */
    public interface OnKey extends Instruction {
        String key();

        @Override
        default KeySpan keys() {
            return KeySpan.of(key());
        }
    }

    /** Claims that a key holds an entry, or is absent if the entry is null. */
    public record Get(String key, @Nullable KeyEntry shown) implements OnKey {
        @Override
        public void perform(Execution execution) {
            execution.requireEntry(key, shown, execution.get(key));
        }
    }

    /**
     * Sets a key.
     *
     * @param value null to keep the key's value
     * @param keepsLease whether the key keeps its lease in place of {@code lease}
     */
    public record Put(String key, @Nullable String value, long lease, boolean keepsLease) implements OnKey {
        public Put(String key, String value, long lease) {
            this(key, value, lease, false);
        }

        @Override
        public void perform(Execution execution) {
            if (lease != 0) LeaseInstructions.refuseIfEnded(execution, lease);
            if (value != null && !keepsLease) {
                execution.put(key, value, lease);
                return;
            }
            KeyEntry old = execution.get(key);
            execution.refuseIf(old == null, "key-not-found", new Cell.OfKey(key));
            if (old != null) execution.put(key, value == null ? old.value() : value, keepsLease ? old.lease() : lease);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Deletes keys, and claims how many there were unless that is {@link #UNSTATED}. */
    public record Delete(KeySpan keys, long deleted) implements Instruction {
        @Override
        public void perform(Execution execution) {
            // A deletion does not depend on the values that it removes, but it leaves no trace if there is none.
            List<KeyEntry> held = execution.store().range(keys, View.PRESENT);
            if (deleted != UNSTATED || held.isEmpty()) held = execution.range(keys);
            int count = held.size();
            execution.require(
                    deleted == UNSTATED || deleted == count,
                    new Cell.OfKey(keys.first()),
                    Field.DELETED,
                    () -> "it has deleted " + deleted + " keys from " + keys.first() + " on, but there are " + count);
            held.forEach(entry -> execution.delete(entry.key()));
        }

        @Override
        public Instruction request() {
            return new Delete(keys, UNSTATED);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /**
     * Claims which keys have a prefix, in any order.
     *
     * @param shown no key twice
     * @param since present if the read need not be atomic, so that each key may show any state from that step on,
     *     or in a stale read any state at all
     */
    public record Listing(KeySpan keys, List<KeyEntry> shown, Instruction.@Nullable Begin since)
            implements Instruction {
        @Override
        public void perform(Execution execution) {
            int agreeing = 0;
            for (KeyEntry entry : shown) {
                if (!execution.contract().isListed().test(entry.key())) continue;
                KeyEntry held = execution.get(entry.key());
                if (held != null) agreeing++;
                compare(execution, entry.key(), entry, held);
            }
            List<KeyEntry> held = execution.range(keys);
            if (held.size() == agreeing) return;
            Set<String> shownKeys = shown.stream().map(KeyEntry::key).collect(Collectors.toSet());
            for (KeyEntry entry : held) {
                if (!shownKeys.contains(entry.key())
                        && execution.contract().isListed().test(entry.key())) {
                    compare(execution, entry.key(), null, entry);
                }
            }
        }

        private void compare(Execution execution, String key, @Nullable KeyEntry entry, @Nullable KeyEntry held) {
            if (execution.contract().agrees(entry, held) || wasReplacedMeanwhile(execution, key, entry)) return;
            execution.requireEntry(key, entry, held);
        }

        private boolean wasReplacedMeanwhile(Execution execution, String key, @Nullable KeyEntry entry) {
            Integer begun = since == null ? null : since.position(execution);
            if (begun == null) return false;
            List<KeyVersion> versions = execution.store().versions(key);
            int before =
                    execution.isCurrent() ? SequentialStore.countWhile(versions, one -> one.position() < begun) : 0;
            StoreContract contract = execution.contract();
            return contract.agrees(entry, execution.store().get(key, new View(Long.MAX_VALUE, begun)))
                    || versions.subList(before, versions.size()).stream()
                            .anyMatch(later ->
                                    contract.agrees(entry, later.entry()) || contract.agrees(entry, later.previous()));
        }
    }

    /** Claims what a key held at a revision. The store refuses a revision that it does not have. */
    public record GetAt(
            String key,
            long revision,
            boolean answered,
            @Nullable KeyEntry shown) implements OnKey {
        @Override
        public void perform(Execution execution) {
            if (RevisionInstructions.isReadable(execution, revision) && answered) {
                execution.requireEntry(key, shown, execution.store().get(key, View.ofRevision(revision)));
            }
        }
    }
}
