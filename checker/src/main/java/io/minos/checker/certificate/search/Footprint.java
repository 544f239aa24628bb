package io.minos.checker.certificate.search;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.LeaseInstructions;
import io.minos.verifier.action.ObjectInstructions;
import io.minos.verifier.action.RangeQuery;
import io.minos.verifier.action.RevisionInstructions;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.SequentialStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The cells that a step may depend on and may change. Two steps commute if neither changes a cell of the other.
 *
 * @param cells the single cells that it reads or changes
 * @param spans the spans of several keys that it reads
 */
record Footprint(List<Cell> writes, List<Cell> cells, List<KeySpan> spans) {
    static final Footprint NONE = new Footprint(List.of(), List.of(), List.of());

    /** Visits the instructions that an operation has performed, as far as its response says. */
    static void visitPerformed(Instruction instruction, Consumer<Instruction> visitor) {
        if (instruction instanceof Instruction.Sequence sequence) {
            sequence.parts().forEach(part -> visitPerformed(part, visitor));
        } else if (instruction instanceof Branch branch) {
            visitor.accept(branch);
            branch.comparisons().forEach(visitor);
            if (!Boolean.FALSE.equals(branch.succeeded())) visitPerformed(branch.success(), visitor);
            if (!Boolean.TRUE.equals(branch.succeeded())) visitPerformed(branch.failure(), visitor);
        } else if (instruction instanceof ObjectInstructions.Transfer transfer
                && Boolean.FALSE.equals(transfer.succeeded())) {
            visitor.accept(transfer);
            visitor.accept(new ObjectInstructions.Sum(transfer.debit().key(), 0));
        } else {
            instruction.visit(visitor);
        }
    }

    /** Returns whether an instruction can change the store, given what its response says. */
    static boolean changes(Instruction part) {
        return part.writes() && !(part instanceof KeyInstructions.Delete delete && delete.deleted() == 0);
    }

    /**
     * @param isRefused whether the request changes nothing, whatever its instructions are
     * @param keysOfLeases every key that may be attached to each lease
     */
    static Footprint of(
            List<Instruction> parts, boolean isRefused, SequentialStore store, Map<Long, Set<String>> keysOfLeases) {
        List<Cell> writes = new ArrayList<>(2);
        List<Cell> cells = new ArrayList<>(2);
        List<KeySpan> spans = new ArrayList<>(0);
        for (Instruction part : parts) {
            boolean changes = changes(part) && !isRefused;
            Consumer<Cell> touch = cell -> {
                if (!cells.contains(cell)) cells.add(cell);
                if (changes && !writes.contains(cell)) writes.add(cell);
            };
            KeySpan keys = part.keys();
            if (keys != null && keys.isSingleKey()) touch.accept(new Cell.OfKey(keys.first()));
            else if (keys != null && changes) store.keys(keys).forEach(key -> touch.accept(new Cell.OfKey(key)));
            else if (keys != null) spans.add(keys);
            if (part.lease() != 0 && part instanceof KeyInstructions.Put) cells.add(new Cell.OfLease(part.lease()));
            else if (part.lease() != 0) touch.accept(new Cell.OfLease(part.lease()));
            if (part instanceof LeaseInstructions.Revoke && changes) {
                keysOfLeases.getOrDefault(part.lease(), Set.of()).forEach(key -> touch.accept(new Cell.OfKey(key)));
            }
            if (dependsOnCompaction(part)) touch.accept(Cell.COMPACTION);
        }
        return new Footprint(List.copyOf(writes), List.copyOf(cells), List.copyOf(spans));
    }

    private static boolean dependsOnCompaction(Instruction part) {
        return part instanceof RevisionInstructions.Compact
                || part instanceof RevisionInstructions.AfterCompaction
                || part instanceof RevisionInstructions.NegativeRevision
                || part instanceof KeyInstructions.GetAt
                || part instanceof WatchDelivery
                || (part instanceof RangeQuery query && query.revision() > 0);
    }

    boolean touchesAny(Collection<Cell> others) {
        for (Cell other : others) {
            if (cells.contains(other)) return true;
            if (!(other instanceof Cell.OfKey key)) continue;
            for (KeySpan span : spans) {
                if (span.contains(key.key())) return true;
            }
        }
        return false;
    }

    boolean conflictsWith(Footprint other) {
        return touchesAny(other.writes) || other.touchesAny(writes);
    }

    /** Returns the single cells, and every key of the spans. */
    List<Cell> allCells(SequentialStore store) {
        if (spans.isEmpty()) return cells;
        List<Cell> all = new ArrayList<>(cells);
        spans.forEach(span -> store.keys(span).forEach(key -> all.add(new Cell.OfKey(key))));
        return all;
    }

    /** Returns a footprint that also changes these cells. */
    Footprint changing(Collection<Cell> more) {
        List<Cell> allWrites = new ArrayList<>(writes);
        List<Cell> allCells = new ArrayList<>(cells);
        allWrites.addAll(more);
        allCells.addAll(more);
        return new Footprint(allWrites, allCells, spans);
    }
}
