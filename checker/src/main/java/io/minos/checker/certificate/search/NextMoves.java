package io.minos.checker.certificate.search;

import io.minos.checker.certificate.search.ValueNeeds.Need;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moves that are worth trying in one state. They form a stubborn set (Valmari, 1989) around the operation that
 * must be taken soonest. The set grows by two rules: a candidate that is impossible brings in whatever could make it
 * possible, and one that is possible brings in whatever does not commute with it. Every other step can wait.
 */
final class NextMoves {
    /** How likely a move is to be right, the likeliest first. */
    enum Rank {
        UNOBSERVED,
        DUE,
        NEEDED,
        DEVIATION,
        OTHER_DUE,
        OTHER
    }

    /** @param isDoomed whether it removes a value that only a deviation can bring back */
    record Move(Candidate candidate, CertificateStep step, boolean isDoomed, Rank rank, long tieBreak) {
        static final Comparator<Move> LIKELIEST_FIRST =
                Comparator.comparing(Move::isDoomed).thenComparing(Move::rank).thenComparingLong(Move::tieBreak);
    }

    final List<Move> moves = new ArrayList<>();
    /** The cells on whose state the moves, and the lack of others, depend. */
    final Set<Cell> cells = new LinkedHashSet<>();
    /** Whether the next revision may be another writer's, and equally an indeterminate write's that was not tried. */
    boolean hasGap;
    /** Whether every indeterminate write and expiry was tried for the next revision, since no response shows it. */
    boolean hasManyFillers;
    /** Whether a move was left out only because it is unlikely. */
    boolean isIncomplete;
    /** Whether a deviation came too late, perhaps only because a read was taken for harmless. */
    boolean isUnsure;

    SearchResult.@Nullable Obstacle obstacle;

    private final SearchState state;
    private final boolean isThorough;
    private final boolean hasWatches;
    private final Candidate urgent;
    private final Moment deadline;
    private final List<Candidate> open;
    private final Set<Object> seen = new HashSet<>();
    private final Deque<Candidate> queue = new ArrayDeque<>();
    private boolean isUrgentBlocked;
    private boolean hasRevisionMoves;
    /** Whether an optional write cannot have made the next revision, but may have made a later one. */
    private boolean mayFitLater;

    NextMoves(SearchState state, Candidate urgent, boolean isThorough, boolean hasWatches) {
        this.state = state;
        this.urgent = urgent;
        this.isThorough = isThorough;
        this.hasWatches = hasWatches;
        deadline = state.deadline();
        open = state.open();
    }

    NextMoves aroundUrgent() {
        consider(urgent);
        return complete();
    }

    /**
     * Finds the moves in which an optional write of one of these cells takes the place of another writer's revision.
     * The first revision of a gap serves as well as any, unless the history shows that it is somebody else's.
     */
    NextMoves fillingGap(Collection<Cell> suspects) {
        hasRevisionMoves = true;
        suspects.forEach(cell -> state.candidates.optionalWriters(cell).forEach(this::consider));
        complete();
        long revision = state.store.revision();
        if (mayFitLater && Objects.requireNonNull(state.candidates.hints).nextStop(revision) > revision + 1) {
            consider(new Candidate(new CertificateStep.Advance(revision + 1), null, false, Footprint.NONE));
        }
        return complete();
    }

    private NextMoves complete() {
        while (!queue.isEmpty()) examine(queue.poll());
        moves.sort(Move.LIKELIEST_FIRST);
        return this;
    }

    private void consider(@Nullable Candidate candidate) {
        if (candidate == null || candidate.isTaken || candidate.invoked() >= deadline.index()) return;
        if (candidate.deviation() != null && !isThorough && !isWanted(candidate)) isIncomplete = true;
        else if (seen.add(identity(candidate))) queue.add(candidate);
    }

    /** Of optional writes that no response can tell apart, only the oldest is tried. */
    private Object identity(Candidate candidate) {
        RecordedOperation operation = candidate.operation;
        if (operation == null) return candidate.step;
        if (candidate.isDue || candidate.deviation() != null) return candidate;
        RevisionHints hints = state.candidates.hints;
        if (hints != null) {
            Instruction write = operation.instruction() instanceof Branch cas ? cas.success() : operation.instruction();
            if (operation.family() != OperationFamily.REGISTERS) return candidate;
            if (!(write instanceof KeyInstructions.Put put)
                    || hints.isMentioned(put.key(), String.valueOf(put.value()))) {
                return operation.instruction();
            }
            return operation.instruction() instanceof Branch cas ? cas.comparisons() : put.key();
        }
        if (hasWatches) return candidate;
        boolean isUnreadPut = (operation.f().equals("write") || operation.f().equals("add"))
                && !candidate.supplies.isEmpty()
                && !isWanted(candidate)
                && state.scope.isExact();
        return isUnreadPut ? candidate.footprint.writes() : operation.instruction();
    }

    /** Returns whether a later response may need what a candidate writes. */
    private boolean isWanted(Candidate candidate) {
        return candidate.supplies.isEmpty()
                || candidate.deletes
                || candidate.supplies.stream().anyMatch(need -> need.readers > 0 || need.isCompared);
    }

    private void examine(Candidate candidate) {
        long revision = state.store.revision();
        RevisionHints hints = state.candidates.hints;
        if (hints != null && candidate.revision > revision && !mayMakeNext(candidate, hints)) {
            blocked(
                    candidate,
                    new Mismatch(
                            Cell.REVISION,
                            hints.keyChangedAt(revision + 1) == null
                                    ? Mismatch.Field.GAP
                                    : Mismatch.Field.UNMADE_CHANGE,
                            () -> "no change brings the store from revision " + revision + " to its revision "
                                    + candidate.revision));
            return;
        }
        CertificateStep step =
                candidate.deviation() == null ? candidate.step : Deviations.withFault(state, candidate.step);
        if (step == null) return;
        int mark = state.journal.mark();
        Mismatch mismatch = state.take(candidate, step);
        if (mismatch != null) {
            if (step instanceof CertificateStep.Deviate late && !isUnsure) {
                isUnsure = Deviations.mayFitEarlier(state, urgent, late, mismatch.cell());
            }
            blocked(candidate, mismatch);
            return;
        }
        boolean hasMadeRevision = hints != null && state.store.revision() > revision;
        boolean isDoomed = isDoomed(candidate);
        Move move = hasMadeRevision ? rankRevision(candidate, step, isDoomed, hints) : rank(candidate, step, isDoomed);
        state.journal.undoTo(mark);
        cells.addAll(candidate.footprint.allCells(state.store));
        if (move != null) moves.add(move);
        else if (!candidate.isDue) cells(candidate).forEach(cell -> considerWriters(cell, candidate));
        if (move != null || candidate.isDue || isDoomed) considerConflicting(candidate);
        if (hasMadeRevision && (candidate.revision == 0 || !candidate.makesRevision)) considerRevisionMoves();
        else if (hasMadeRevision) considerAtPresentRevision();
        // An indeterminate write whose condition does not hold may take effect all the same.
        if (move == null && !candidate.isDue && candidate.step instanceof CertificateStep.Perform) {
            addDeviations(candidate);
        }
    }

    private boolean mayMakeNext(Candidate candidate, RevisionHints hints) {
        Candidate maker = hints.maker(candidate.revision);
        return candidate.revision == state.store.revision() + 1
                && !candidate.isHarmless
                && (maker == null || maker == candidate || candidate.makesRevision);
    }

    private List<Cell> cells(Candidate candidate) {
        return candidate.footprint.allCells(state.store);
    }

    private void blocked(Candidate candidate, Mismatch mismatch) {
        RecordedOperation operation = candidate.operation;
        if (operation != null && candidate.isDue) report(operation, mismatch);
        mayFitLater |= !candidate.isDue && mismatch.field() == Mismatch.Field.GAP;
        boolean isOfRevision = mismatch.cell().equals(Cell.REVISION);
        boolean isEarly = isOfRevision && (operation == null || operation.refusal() == null);
        List<Cell> blamed = candidate.blamesAllCells && !isEarly ? cells(candidate) : List.of(mismatch.cell());
        isUrgentBlocked |= candidate == urgent;
        if (candidate == urgent || (candidate.isDue && !candidate.isHarmless)) addDeviations(candidate);
        for (Cell cell : blamed) considerWriters(cell, candidate);
        // Whether a revocation or a deletion makes a revision depends on its keys.
        if (isOfRevision && candidate.revision <= state.store.revision() + 1 && !candidate.isHarmless) {
            cells.addAll(cells(candidate));
        }
        if (isOfRevision && !isEarly) considerWriters(Cell.REVISION, candidate);
    }

    /** The operation that has to wait for a revision is seldom the one that is wrong. */
    private void report(RecordedOperation operation, Mismatch mismatch) {
        var found = new SearchResult.Obstacle(operation, mismatch);
        if (obstacle == null
                || (obstacle.isOfRevision() && !found.isOfRevision())
                || (obstacle.awaitsChange() && mismatch.field() == Mismatch.Field.REVISION)) {
            obstacle = found;
        }
    }

    private void addDeviations(Candidate candidate) {
        if (state.scope.isExact()) return;
        if (!candidate.isDue && !isThorough && !isWanted(candidate)) {
            isIncomplete = true;
            return;
        }
        CertificateStep step = Deviations.ofResponse(state, candidate);
        if (step == null) return;
        moves.add(new Move(
                candidate,
                step,
                false,
                candidate == urgent ? Rank.DEVIATION : candidate.isDue ? Rank.OTHER_DUE : Rank.OTHER,
                0));
        if (candidate.isHarmless) return;
        cells.addAll(cells(candidate));
        considerConflicting(candidate);
    }

    private void considerWriters(Cell cell, Candidate blocked) {
        if (!cell.equals(Cell.REVISION)) cells.add(cell);
        if (state.contract.revisions() && (cell instanceof Cell.OfKey || cell.equals(Cell.REVISION))) {
            // A key changes only with the revision, which does not help an operation that must be at this one.
            boolean canWait = blocked.revision == 0
                    || (blocked.revision > state.store.revision()
                            && !(blocked.makesRevision && blocked.revision == state.store.revision() + 1));
            if (canWait && blocked.isDue) considerRevisionMoves();
            return;
        }
        for (Candidate other : open) {
            if (other.footprint.writes().contains(cell)) consider(other);
        }
        state.candidates.optionalWriters(cell).forEach(this::consider);
        Deviations.losses(state, cell, blocked).forEach(this::consider);
    }

    private void considerConflicting(Candidate candidate) {
        for (Candidate other : open) {
            if (other.footprint.conflictsWith(candidate.footprint)) consider(other);
        }
        if (state.contract.revisions() && !isThorough) {
            isIncomplete = true;
            return;
        }
        for (Cell cell : cells(candidate)) {
            if (state.contract.revisions() && cell instanceof Cell.OfKey) {
                if (candidate.revision == 0) considerRevisionMoves();
                continue;
            }
            for (Candidate other : state.candidates.optionalWriters(cell)) {
                if (other.invoked() >= deadline.index()) break;
                boolean isFutile = isOverwrittenWithoutTrace(other, cell, candidate);
                if (other.isTaken || (isFutile && state.scope.isExact())) continue;
                if (isThorough
                        || (!isFutile && other.deviation() == null && other.operation != null && isWanted(other))) {
                    consider(other);
                } else {
                    isIncomplete = true;
                }
            }
        }
    }

    /** An optional change of one plain key is of use before a write of that key only if some response sees it there. */
    private boolean isOverwrittenWithoutTrace(Candidate optional, Cell cell, Candidate write) {
        return !hasWatches
                && cell instanceof Cell.OfKey
                && optional.footprint.writes().size() == 1
                && !optional.supplies.isEmpty()
                && write.isDue
                && write.footprint.writes().contains(cell)
                && !write.blamesAllCells;
    }

    /** Returns whether an operation must still be taken at the present revision, and considers that operation. */
    private boolean considerAtPresentRevision() {
        Candidate lowest = state.lowestRevision();
        if (lowest == null || lowest.revision > state.store.revision()) return false;
        considerDue(lowest);
        return true;
    }

    /** Considers an operation without which the store cannot go on. If real time does not let it come next, it is the wrong one. */
    private void considerDue(Candidate due) {
        if (due.isTaken || state.isOpen(due)) {
            consider(due);
        } else if (urgent.revision != 0) {
            report(
                    Objects.requireNonNull(due.operation),
                    new Mismatch(
                            Cell.REVISION,
                            Mismatch.Field.REVISION,
                            () -> "it has the revision " + due.revision + ", but " + urgent.operation
                                    + " had been answered with revision " + urgent.revision + " before it was sent"));
        }
    }

    /** Considers every way to the next revision. */
    private void considerRevisionMoves() {
        if (hasRevisionMoves || considerAtPresentRevision()) return;
        hasRevisionMoves = true;
        RevisionHints hints = Objects.requireNonNull(state.candidates.hints);
        long next = state.store.revision() + 1;
        Candidate maker = hints.maker(next);
        if (maker != null) {
            considerDue(maker);
            return;
        }
        cells.add(Cell.REVISION);
        for (Candidate other : open) {
            if (!other.isHarmless && (other.revision == 0 || other.revision == next)) consider(other);
        }
        String key = hints.keyChangedAt(next);
        Moment gapsSince = state.scope.gapsSince();
        if (key != null) {
            cells.add(new Cell.OfKey(key));
            state.candidates.optionalWriters(new Cell.OfKey(key)).forEach(this::consider);
        } else if (gapsSince != null && gapsSince.index() < deadline.index()) {
            hasGap = true;
            // Where gaps are rare, most of them are the history's own writes.
            if (gapsSince.index() > 0) state.candidates.indeterminate.forEach(this::consider);
            considerExpiries();
            long stop = hints.nextStop(next - 1);
            if (stop >= next) consider(new Candidate(new CertificateStep.Advance(stop), null, false, Footprint.NONE));
        } else {
            hasManyFillers = true;
            state.candidates.indeterminate.forEach(this::consider);
            considerExpiries();
        }
    }

    private void considerExpiries() {
        state.liveLeases.forEach((id, expiry) -> {
            boolean isOver = Objects.requireNonNull(state.store.lease(id)).livesUntilNanos() <= deadline.nanos();
            if (expiry.footprint.writes().size() > 1 && (isOver || !hasGap)) consider(expiry);
        });
    }

    /** Ranks the step that has just been taken, and that has made a revision. Returns null if it is a dead end. */
    private @Nullable Move rankRevision(
            Candidate candidate, CertificateStep step, boolean isDoomed, RevisionHints hints) {
        long revision = state.store.revision();
        Candidate lowest = state.lowestRevision();
        Candidate maker = hints.maker(revision);
        Candidate passed =
                lowest != null && lowest.revision < revision ? lowest : maker != null && !maker.isTaken ? maker : null;
        if (passed != null && candidate.isDue) {
            report(
                    Objects.requireNonNull(passed.operation),
                    new Mismatch(
                            Cell.REVISION,
                            Mismatch.Field.REVISION,
                            () -> "it has the revision " + passed.revision + ", but " + candidate.operation
                                    + " has made revision " + revision + " before it"));
        }
        if (passed != null || isDoomed) return null;
        if (candidate.revision != 0) return new Move(candidate, step, false, Rank.DUE, 0);
        if (step instanceof CertificateStep.Advance) return new Move(candidate, step, false, Rank.DEVIATION, 0);
        String shown = hints.keyChangedAt(revision);
        List<KeyVersion> changes = state.lastChanges();
        if (shown != null && changes.stream().noneMatch(change -> change.key().equals(shown))) return null;
        long urgency = RevisionHints.UNNEEDED;
        for (KeyVersion change : changes) {
            // Only the last change of a key within one revision can be read.
            if (change.equals(state.store.version(change.key(), View.PRESENT))) {
                urgency = Math.min(urgency, hints.urgency(change));
            }
        }
        if (urgency == RevisionHints.CONTRADICTED) return null;
        // A gap gets any other write only after that write's key has been the cause of a dead end.
        boolean isNeeded = urgency != RevisionHints.UNNEEDED && urgency != RevisionHints.UNLIKELY;
        if (hasGap && !isNeeded && !candidate.isDue) return null;
        if (state.schedule != null) return state.schedule.rank(candidate, step, urgency);
        if (urgency == RevisionHints.UNLIKELY) return new Move(candidate, step, false, Rank.OTHER, Long.MAX_VALUE);
        // A request that has timed out has mostly taken effect soon after it was sent.
        return urgency != RevisionHints.UNNEEDED
                ? new Move(candidate, step, false, Rank.NEEDED, urgency)
                : new Move(
                        candidate,
                        step,
                        false,
                        Rank.OTHER,
                        candidate.operation == null ? Long.MIN_VALUE : -candidate.invoked());
    }

    /** Ranks the step that has just been taken. Returns null if it is a dead end, or of no use. */
    private @Nullable Move rank(Candidate candidate, CertificateStep step, boolean isDoomed) {
        boolean isOfKeysOnly = candidate.footprint.writes().stream().allMatch(Cell.OfKey.class::isInstance);
        boolean isLoss = candidate.operation == null && candidate.deviation() != null;
        if (!candidate.isDue && isOfKeysOnly && !isLoss && state.lastChanges().isEmpty()) return null;
        if (isDoomed && state.scope.isExact()) return null;
        long lastRead = candidate.supplies.stream()
                .map(need -> need.readers == 0 ? null : need.lastReader)
                .mapToLong(reader -> reader == null ? -1 : reader.invoked())
                .max()
                .orElse(-1);
        if (candidate == urgent) return new Move(candidate, step, isDoomed, Rank.DUE, 0);
        boolean unblocks = isUrgentBlocked && state.take(urgent, urgent.step) == null;
        if (candidate.isDue) {
            boolean isUnobserved = state.contract.revisions()
                    || (!candidate.deletes
                            && lastRead < deadline.index()
                            && !Objects.requireNonNull(candidate.operation)
                                    .family()
                                    .isOfObjects());
            Rank rank = unblocks ? Rank.DUE : isUnobserved ? Rank.UNOBSERVED : Rank.OTHER_DUE;
            return new Move(candidate, step, isDoomed, rank, lastRead);
        }
        if (!unblocks && !isThorough && !isWanted(candidate)) {
            isIncomplete = true;
            return null;
        }
        boolean isLikely = unblocks || (isLoss && !candidate.supplies.isEmpty());
        return new Move(
                candidate,
                step,
                isDoomed && !isLoss,
                isLikely ? Rank.NEEDED : Rank.OTHER,
                candidate.deviation() != null
                        ? Long.MAX_VALUE - (isLoss ? 1 : 0)
                        : candidate.operation == null ? Long.MIN_VALUE : -candidate.invoked());
    }

    /** Returns whether the last step has removed a value or a lease that a response needs, and nothing can restore. */
    private boolean isDoomed(Candidate candidate) {
        List<Need> removed = new ArrayList<>(2);
        for (KeyVersion change : state.contract.revisions() ? List.<KeyVersion>of() : state.lastChanges()) {
            String before = ValueNeeds.value(change.previous());
            String now = ValueNeeds.value(state.store.get(change.key(), View.PRESENT));
            Need need = Objects.equals(before, now)
                    ? null
                    : state.candidates.needs.of(new Cell.OfKey(change.key()), before);
            if (need != null) removed.add(need);
        }
        for (Cell cell : candidate.footprint.writes()) {
            Need need = cell instanceof Cell.OfLease lease && state.store.lease(lease.id()) == null
                    ? state.candidates.needs.of(cell, null)
                    : null;
            if (need != null) removed.add(need);
        }
        Need unmet = removed.stream().filter(Need::isUnmet).findFirst().orElse(null);
        if (unmet == null) return false;
        RecordedOperation reader = Objects.requireNonNull(unmet.lastReader).operation;
        RecordedOperation cause = candidate.operation;
        if (reader != null && cause != null && candidate.isDue && state.scope.isExact()) {
            obstacle = new SearchResult.Obstacle(
                    reader,
                    new Mismatch(
                            unmet.cell,
                            () -> "it needs " + unmet.cell
                                    + (unmet.cell instanceof Cell.OfLease
                                            ? " to exist"
                                            : unmet.value == null ? " to be absent" : " to be \"" + unmet.value + '"')
                                    + ", which " + cause + " has changed for good"));
        }
        return true;
    }
}
