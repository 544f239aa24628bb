package io.minos.verifier.replay;

import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions.Get;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.action.KeyInstructions.OnKey;
import io.minos.verifier.action.KeyInstructions.Put;
import io.minos.verifier.action.QueueInstructions.Owner;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.Mismatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the responses after a period show of the values that the period wrote. A fault may undo a write, but no step
 * changes a version that survives. So the period's exact order must give that version the fields that it shows later.
 */
final class LaterSightings {
    private record Written(String key, @Nullable String value) {}

    /** Claims that the version which this step has just made is the one that a later response shows. */
    private record Sighting(RecordedOperation reader, KeyEntry shown) implements OnKey {
        @Override
        public String key() {
            return shown.key();
        }

        @Override
        public void perform(Execution execution) {
            KeyEntry held = execution.get(key());
            if (held == null || !held.value().equals(shown.value())) return;
            Mismatch.Field wrong = execution.contract().difference(shown, held);
            if (wrong == null || !execution.contract().isListed().test(key())) return;
            throw new Mismatch(
                    new Cell.OfKey(key()),
                    wrong,
                    () -> "it sets " + key() + " to " + held + ", but " + reader + " shows that version as " + shown);
        }
    }

    private final Map<Written, Integer> writers = new HashMap<>();
    private final Map<Written, Map<KeyEntry, Sighting>> sightings = new HashMap<>();

    /** @param isLater whether a response comes after the period, and must be right about the versions that it shows */
    LaterSightings(List<RecordedOperation> history, Predicate<RecordedOperation> isLater) {
        for (RecordedOperation operation : history) {
            boolean counts = isLater.test(operation);
            operation.instruction().visit(part -> {
                if (part instanceof Put put) writers.merge(new Written(put.key(), put.value()), 1, Integer::sum);
                if (counts) shownBy(part).forEach(entry -> add(operation, entry));
            });
        }
    }

    private static List<KeyEntry> shownBy(Instruction part) {
        if (part instanceof Listing listing) return listing.shown();
        KeyEntry entry = part instanceof Get get ? get.shown() : part instanceof Owner owner ? owner.owner() : null;
        return entry == null ? List.of() : List.of(entry);
    }

    private void add(RecordedOperation reader, KeyEntry entry) {
        sightings
                .computeIfAbsent(new Written(entry.key(), entry.value()), absent -> new LinkedHashMap<>())
                .putIfAbsent(entry, new Sighting(reader, entry));
    }

    /** Returns an operation of the period, with a further claim for each later sighting of a version that it made. */
    RecordedOperation claimedOf(RecordedOperation write) {
        if (write.revision() == 0 || !write.mayTakeEffect()) return write;
        List<Instruction> parts = new ArrayList<>(List.of(write.instruction()));
        write.instruction().visit(part -> {
            if (!(part instanceof Put put)) return;
            var written = new Written(put.key(), put.value());
            // After a loss, another request may write the same value at the same revision.
            if (writers.getOrDefault(written, 0) != 1) return;
            sightings.getOrDefault(written, Map.of()).values().stream()
                    .filter(one -> one.shown.mod() == write.revision())
                    .forEach(parts::add);
        });
        return parts.size() == 1
                ? write
                : new RecordedOperation(
                        write.id(),
                        write.process(),
                        write.f(),
                        write.family(),
                        write.outcome(),
                        write.invoked(),
                        write.completed(),
                        write.revision(),
                        write.serializable(),
                        null,
                        Instruction.of(parts));
    }
}
