package io.minos.checker.certificate.search;

import io.minos.checker.certificate.search.NextMoves.Move;
import io.minos.checker.certificate.search.SearchResult.Obstacle;
import io.minos.checker.linear.Budget;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.ObjectInstructions;
import io.minos.verifier.action.QueueInstructions;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Mismatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search for one order of a whole history. It takes each step as late as real time allows (Lowe, "Testing
 * for linearizability", 2017), and branches only among the {@link NextMoves}. From a dead end it jumps back to the last
 * choice that concerned the same cells (Prosser, 1993), so independent keys cost no more than separate searches would.
 *
 * <p>The first pass leaves out optional steps that no response asks for. A second pass tries those too, but only if the
 * first has failed where it had left one out. If the causes of revisions are hard to find, passes that follow a
 * {@link RevisionSchedule} come before both.
 */
public final class CertificateSearch {
    private static final int WORDS_PER_DEAD_END = 12;
    private static final int REFILLS_BEFORE_SCHEDULE = 200;
    private static final int REFILLS_WITH_SCHEDULE = 2000;

    /** A state in which the search has made a choice. */
    private static final class Choice {
        final int mark;
        final long hash;
        final Place place;
        /** The moves that were not tried yet, the likeliest last. */
        List<Move> untried = List.of();

        Collection<Cell> cells;
        /** The cells on which the failures of the moves so far depend. */
        Set<Cell> conflict = Set.of();
        /** Null unless an optional write may take the place of a gap; then the cells whose writers were tried. */
        @Nullable
        Set<Cell> gapFilledFor;
        /** If the moves only fill a revision, the last of them. The choice concerns no other key than that move's. */
        @Nullable
        Move filler;

        boolean isIncomplete;
        boolean isUnsure;
        /** Whether its untried moves were dropped, because they could not cure a conflict. */
        boolean isNarrowed;

        Choice(int mark, long hash, Place place, Collection<Cell> cells) {
            this.mark = mark;
            this.hash = hash;
            this.place = place;
            this.cells = cells;
        }

        boolean concerns(Set<Cell> failed) {
            if (filler == null) return cells.stream().anyMatch(failed::contains);
            return failed.contains(Cell.REVISION)
                    || filler.candidate().footprint.cells().stream().anyMatch(failed::contains);
        }
    }

    private record Place(long deadline, long revision) {}

    private final SearchState state;
    private final boolean hasWatches;
    private final Deque<Choice> choices = new ArrayDeque<>();
    private final Map<Long, Set<Cell>> deadEnds = new HashMap<>();
    /** The moves that have replaced a first choice. A jump further back must not make the search find them again. */
    private final Map<Place, Move> corrections = new HashMap<>();
    /** How often the search has taken back the cause of a revision that no response shows. */
    private int refills;

    private boolean isThorough;
    private boolean hasLeftOut;
    private boolean isUnsure;
    private @Nullable Obstacle obstacle;
    private long obstaclePosition = -1;
    private Set<Cell> conflict = Set.of();

    private CertificateSearch(SearchState state) {
        this.state = state;
        hasWatches = state.has(OperationFamily.WATCHES);
    }

    /** @param attemptsMax how many steps the search may try, beside the limits of the budget */
    public static SearchResult search(ReplayScope scope, Budget budget, long attemptsMax) {
        var search = new CertificateSearch(new SearchState(scope, budget, attemptsMax));
        try {
            boolean found = search.pass(REFILLS_BEFORE_SCHEDULE);
            if (!found && search.refills > REFILLS_BEFORE_SCHEDULE) {
                found = Stream.of(RevisionSchedule.Policy.values()).anyMatch(search::passWithSchedule)
                        || search.pass(Long.MAX_VALUE);
            }
            if (!found && search.hasLeftOut) {
                search.isThorough = true;
                found = search.pass(Long.MAX_VALUE);
            }
            return found ? new SearchResult.Found(List.copyOf(search.state.steps)) : search.failed(!search.isUnsure);
        } catch (SearchState.OutOfBudget e) {
            return search.failed(false);
        }
    }

    /** Returns whether a request that was answered and not refused has changed a key. */
    public static boolean certainlyChangesKeys(Instruction part) {
        return switch (part) {
            case Instruction.Sequence(List<Instruction> parts) ->
                parts.stream().anyMatch(CertificateSearch::certainlyChangesKeys);
            case Branch branch ->
                (Boolean.FALSE.equals(branch.succeeded()) || certainlyChangesKeys(branch.success()))
                        && (Boolean.TRUE.equals(branch.succeeded()) || certainlyChangesKeys(branch.failure()));
            case ObjectInstructions.Transfer transfer -> Boolean.TRUE.equals(transfer.succeeded());
            case KeyInstructions.Delete delete -> delete.deleted() > 0;
            case QueueInstructions.Refuse _ -> true;
            default -> part.writes() && part.keys() != null;
        };
    }

    private SearchResult failed(boolean isExhausted) {
        Obstacle last = obstacle;
        if (last == null) {
            RecordedOperation next =
                    Objects.requireNonNullElse(state.mostUrgent(), state.candidates.due.get(0)).operation;
            last = new Obstacle(
                    Objects.requireNonNull(next), new Mismatch(Cell.REVISION, () -> "the search has not come further"));
        }
        return new SearchResult.Failed(isExhausted, last, Set.copyOf(conflict));
    }

    private boolean passWithSchedule(RevisionSchedule.Policy policy) {
        state.journal.undoTo(0);
        RevisionHints hints = Objects.requireNonNull(state.candidates.hints);
        state.schedule = new RevisionSchedule(policy, state.candidates, hints, state.store);
        boolean found = pass(REFILLS_WITH_SCHEDULE);
        state.schedule = null;
        return found;
    }

    /** @param refillsMax after so many {@link #refills}, the pass ends without a certificate */
    private boolean pass(long refillsMax) {
        state.journal.undoTo(0);
        deadEnds.clear();
        choices.clear();
        corrections.clear();
        refills = 0;
        RevisionHints hints = state.candidates.hints;
        if (hints != null && hints.firstRevision() > state.store.revision()) {
            var start = new CertificateStep.Advance(hints.firstRevision());
            state.take(new Candidate(start, null, false, Footprint.NONE), start);
        }
        state.takeHarmless(null, 0);
        for (Candidate urgent = state.mostUrgent(); urgent != null; urgent = state.mostUrgent()) {
            if (!takeKnownRevision(urgent) && !choose(urgent) && !jumpBack()) return false;
            if (refills > refillsMax) return false;
        }
        return true;
    }

    private Place place() {
        return new Place(state.deadline().index(), state.contract.revisions() ? state.store.revision() : 0);
    }

    /** Most writes of a store with revisions leave no choice, and this spares them the work of finding that out. */
    private boolean takeKnownRevision(Candidate urgent) {
        long next = state.store.revision() + 1;
        Candidate maker = state.candidates.hints == null ? null : state.candidates.hints.maker(next);
        Candidate lowest = state.lowestRevision();
        if (maker == null
                || lowest == null
                || lowest.revision != next
                || urgent.revision < next
                || !state.isOpen(maker)) {
            return false;
        }
        if (!maker.footprint.cells().stream().allMatch(Cell.OfKey.class::isInstance)) return false;
        for (Candidate other : state.open()) {
            if (other.revision == 0 && (!other.isHarmless || other.blamesAllCells)) return false;
        }
        var choice = new Choice(state.journal.mark(), state.hash(), place(), maker.footprint.allCells(state.store));
        if (state.take(maker, maker.step) != null) return false;
        choices.push(choice);
        state.takeHarmless(null, 0);
        return true;
    }

    /** Makes the likeliest move, or else returns false and leaves the cause in {@link #conflict}. */
    private boolean choose(Candidate urgent) {
        Set<Cell> known = deadEnds.get(state.hash());
        if (known != null) {
            conflict = known;
            return false;
        }
        NextMoves next = new NextMoves(state, urgent, isThorough, hasWatches).aroundUrgent();
        var choice = new Choice(
                state.journal.mark(),
                state.hash(),
                place(),
                next.cells.size() > 8 ? next.cells : List.copyOf(next.cells));
        choice.isIncomplete = next.isIncomplete;
        choice.isUnsure = next.isUnsure;
        choice.gapFilledFor = next.hasGap ? Set.of() : null;
        Move correction = corrections.get(choice.place);
        if (correction != null && next.hasGap) {
            next.moves.addAll(new NextMoves(state, urgent, isThorough, hasWatches)
                    .fillingGap(correction.candidate().footprint.writes()).moves.stream()
                            .filter(move -> move.step().equals(correction.step()))
                            .toList());
            choice.cells = union(choice.cells, correction.candidate().footprint.cells());
        }
        if (correction != null) {
            next.moves.sort((one, other) -> Boolean.compare(
                    !one.step().equals(correction.step()), !other.step().equals(correction.step())));
        }
        choices.push(choice);
        if (next.moves.isEmpty()) {
            if (state.deadline().index() >= obstaclePosition
                    && next.obstacle != null
                    && (state.deadline().index() > obstaclePosition || obstacle == null || obstacle.isOfRevision())) {
                obstacle = next.obstacle;
                obstaclePosition = state.deadline().index();
            }
            conflict = new HashSet<>(choice.cells);
            return false;
        }
        choice.untried = next.moves.size() == 1 ? List.of() : reversed(next.moves.subList(1, next.moves.size()));
        if (next.hasManyFillers && next.moves.stream().noneMatch(move -> move.candidate().isDue)) {
            choice.filler = next.moves.get(0);
            choice.gapFilledFor = Set.of();
        }
        make(next.moves.get(0));
        return true;
    }

    private static List<Move> reversed(List<Move> moves) {
        List<Move> reversed = new ArrayList<>(moves);
        Collections.reverse(reversed);
        return reversed;
    }

    private static Set<Cell> union(Collection<Cell> one, Collection<Cell> other) {
        Set<Cell> union = new HashSet<>(one);
        union.addAll(other);
        return union;
    }

    private void make(Move move) {
        long deadline = state.deadline().index();
        Mismatch mismatch = state.take(move.candidate(), move.step());
        if (mismatch != null) throw new IllegalStateException("a move has become impossible: " + mismatch.getMessage());
        state.takeHarmless(state.contract.revisions() ? null : move.candidate().footprint, deadline);
    }

    /**
     * Returns to the last choice on which the conflict depends and makes another move there, if there is such a choice.
     */
    private boolean jumpBack() {
        for (Choice choice = choices.peek(); choice != null; choice = choices.peek()) {
            state.journal.undoTo(choice.mark);
            // To pass a gap uses up revisions, so it is no harmless alternative to any other move.
            boolean isConcerned = choice.concerns(conflict)
                    || (choice.filler == null && choice.gapFilledFor != null && !choice.untried.isEmpty());
            if (isConcerned || choice.gapFilledFor != null) {
                choice.conflict = union(choice.conflict, conflict);
                hasLeftOut |= choice.isIncomplete;
                isUnsure |= choice.isUnsure;
                if (!isConcerned && !choice.isNarrowed) choice.untried = List.of();
                // Every write has been among the moves of a choice of fillers, unless they were dropped just now.
                if (choice.untried.isEmpty() && (!isConcerned || choice.filler == null || choice.isNarrowed)) {
                    fillGap(choice);
                }
                choice.isNarrowed |= !isConcerned;
                if (!choice.untried.isEmpty()) {
                    Move move = choice.untried.remove(choice.untried.size() - 1);
                    corrections.put(choice.place, move);
                    if (choice.filler != null) {
                        choice.filler = move;
                        refills++;
                    }
                    make(move);
                    return true;
                }
                corrections.remove(choice.place);
                if (isConcerned) choice.conflict.addAll(choice.cells);
                conflict = choice.conflict;
                if (!state.mayKeep(WORDS_PER_DEAD_END + conflict.size() / 4)) throw new SearchState.OutOfBudget();
                deadEnds.put(choice.hash, conflict);
            }
            choices.pop();
        }
        return false;
    }

    /** A write that no response shows is put into a gap only after its key has been the cause of a dead end. */
    private void fillGap(Choice choice) {
        while (choice.gapFilledFor != null && choice.untried.isEmpty()) {
            Set<Cell> suspects = new HashSet<>(choice.conflict);
            suspects.removeAll(choice.gapFilledFor);
            suspects.removeIf(cell -> state.candidates.optionalWriters(cell).isEmpty());
            if (suspects.isEmpty()) return;
            choice.gapFilledFor = union(choice.gapFilledFor, suspects);
            NextMoves next = new NextMoves(state, Objects.requireNonNull(state.mostUrgent()), isThorough, hasWatches)
                    .fillingGap(suspects);
            choice.cells = union(choice.cells, next.cells);
            choice.conflict.addAll(next.cells);
            choice.untried = reversed(next.moves);
        }
    }
}
