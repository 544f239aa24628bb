package io.minos.checker.linear.witness;

import io.minos.checker.linear.witness.Testimony.Contradicted;
import io.minos.checker.linear.witness.Testimony.Explained;
import io.minos.checker.verdict.Impossible;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tries every assignment of the remaining operations to the revisions without a known maker, and sweeps for each. This is
 * exact where {@link Gaps} only guesses, and affordable only if the history is short or the choices are few.
 */
final class ExhaustiveAssignment {
    /** The sweeps together may visit about this many parts, which takes a few milliseconds. */
    private static final long WORK_MAX = 500_000;
    private static final int OPERATIONS_NAMED_MAX = 5;

    private final Columns columns;
    private final Slots slots;
    private final Unknowns unknowns;
    private long work;
    private @Nullable Explained explained;
    private int furthestRevision;
    private int furthestOperation = Slots.NOBODY;

    /** The history must have no other writers, and nothing that {@link Proofs} finds contradictory. */
    ExhaustiveAssignment(Columns columns, int last) {
        this.columns = columns;
        slots = new Slots(columns, last);
        unknowns = new Unknowns(columns);
        new Proofs(columns, slots, unknowns).find();
    }

    /** Returns an order or a contradiction. The result is empty if there were too many assignments to try. */
    Optional<Testimony> search() {
        if (tryAll()) return Optional.of(Objects.requireNonNull(explained));
        return work > WORK_MAX ? Optional.empty() : Optional.of(contradiction());
    }

    private boolean tryAll() {
        work += columns.parts + columns.keys() + slots.last;
        if (work > WORK_MAX) return false;
        Sweep sweep = new Sweep(columns, slots).withoutAdoption();
        if (sweep.run()) {
            explained = new Explained(sweep.order(), sweep.at(), unknowns.placedCount());
            return true;
        }
        int revision = sweep.stoppedAt;
        boolean answered = sweep.stoppedBy != Slots.NOBODY && !columns.isIndefinite(sweep.stoppedBy);
        if (revision > furthestRevision || revision == furthestRevision && answered) {
            furthestRevision = revision;
            furthestOperation = answered ? sweep.stoppedBy : Slots.NOBODY;
        }
        return sweep.stoppedBy == Slots.NOBODY && tryMakers(revision);
    }

    private boolean tryMakers(int revision) {
        for (int i = slots.firstReader[revision]; i < slots.firstReader[revision + 1]; i++) {
            if (!slots.mayBeAdopted(columns, slots.readers[i])) continue;
            slots.owner[revision] = slots.readers[i];
            if (tryAll()) return true;
            slots.owner[revision] = Slots.NOBODY;
        }
        for (int unknown = 0; unknown < unknowns.size() && work <= WORK_MAX; unknown++) {
            if (unknowns.placed(unknown) || !slots.inTime(columns.invoked[unknowns.op(unknown)], revision)) continue;
            unknowns.place(unknown, revision, Slots.NOBODY, slots);
            if (tryAll()) return true;
            unknowns.takeBack(unknown, slots);
        }
        return false;
    }

    private Contradicted contradiction() {
        int response = furthestOperation != Slots.NOBODY ? furthestOperation : IntStream.range(0, columns.size)
                .filter(op -> !columns.isIndefinite(op) && columns.revision[op] >= furthestRevision).boxed()
                .min(Comparator.comparingInt(op -> columns.revision[op])).orElseThrow();
        List<Long> candidates = IntStream.range(0, unknowns.size()).filter(unknown -> !unknowns.placed(unknown)).map(unknowns::op)
                .filter(op -> slots.inTime(columns.invoked[op], furthestRevision)).mapToObj(op -> (long) columns.invoked[op]).toList();
        long name = columns.invoked[response];
        List<Long> named = Stream.concat(candidates.stream().skip(Math.max(0, candidates.size() - OPERATIONS_NAMED_MAX)), Stream.of(name)).toList();
        return new Contradicted(Contradicted.UNEXPLAINED, "Whichever indeterminate writes took effect, and in whichever order, they do not explain the responses "
                + "up to #" + name + " at revision " + columns.revision[response] + ".", null, named, List.of(), new Impossible(name, null, null));
    }
}
