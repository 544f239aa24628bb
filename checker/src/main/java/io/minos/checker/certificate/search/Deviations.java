package io.minos.checker.certificate.search;

import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.Allowances.Window;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the steps that fall short of the sequential store, where the history's allowances have a window for them.
 */
final class Deviations {
    private Deviations() {}

    /** Returns the step with the fault whose window has begun and lasts longest; null if there is no such fault. */
    static @Nullable Deviate withFault(SearchState state, CertificateStep proposed) {
        var step = (Deviate) proposed;
        if (!state.candidates.allows(step.deviation())) return null;
        List<RecordedOperation> all = state.scope.operations();
        RecordedOperation operation = all.get(SequentialStore.countWhile(all, one -> one.id() < step.operation()));
        long now = state.deadline().nanos();
        return state.scope.allowances().windows(step.deviation()).stream()
                .filter(window -> window.fromNanos() <= now && window.admits(step.deviation(), operation))
                .max(Comparator.comparingLong(Window::toNanos))
                .map(window -> new Deviate(step.deviation(), step.operation(), window.fault(), step.step()))
                .orElse(null);
    }

    /**
     * Returns whether a step that comes too late for a cell might have been possible earlier. That is so if the urgent
     * operation began in the step's window, or if since then only refused conditions have depended on the cell.
     */
    static boolean mayFitEarlier(SearchState state, Candidate urgent, Deviate step, Cell cell) {
        long end = state.scope.allowances().windows(step.deviation()).stream()
                .filter(one -> one.fault() == step.fault())
                .mapToLong(Window::toNanos)
                .max()
                .orElse(Long.MIN_VALUE);
        if (Objects.requireNonNull(urgent.operation).invoked().nanos() <= end) return true;
        boolean hasRefusal = false;
        for (int i = state.taken.size() - 1; i >= 0; i--) {
            Candidate earlier = state.taken.get(i);
            RecordedOperation operation = earlier.operation;
            if (operation == null) continue;
            if (operation.completed().nanos() <= end) break;
            if (operation.invoked().nanos() <= end || !earlier.footprint.touchesAny(List.of(cell))) continue;
            if (!operation.hasFailedCondition()) return false;
            hasRefusal = true;
        }
        return hasRefusal;
    }

    /** Returns a step that takes an operation although that is impossible now; null if there is none. */
    static @Nullable CertificateStep ofResponse(SearchState state, Candidate candidate) {
        RecordedOperation operation = Objects.requireNonNull(candidate.operation);
        List<Deviation> kinds = new ArrayList<>();
        if (operation.family() == OperationFamily.WATCHES) kinds.add(Deviation.REPEATED_EVENT);
        else if (candidate.isDue && !candidate.makesRevision) kinds.add(Deviation.STALE_READ);
        if (!candidate.isHarmless) kinds.add(Deviation.LOST_UPDATE);
        if (operation.hasFailedCondition()) kinds.add(Deviation.WRONG_REFUSAL);
        kinds.add(Deviation.DIVERGENCE);
        for (Deviation kind : kinds) {
            Deviate step = withFault(state, new Deviate(kind, operation.id(), 0, 0));
            if (step == null) continue;
            boolean seesPast = kind == Deviation.STALE_READ || kind == Deviation.LOST_UPDATE;
            for (int position : seesPast ? pastStates(state, candidate) : List.of(0)) {
                var attempt = new Deviate(kind, step.operation(), step.fault(), position);
                int mark = state.journal.mark();
                boolean isPossible = state.take(candidate, attempt) == null
                        && (candidate.isDue || !state.lastChanges().isEmpty());
                state.journal.undoTo(mark);
                if (isPossible) return attempt;
            }
        }
        return null;
    }

    /** Returns the steps before which the keys of an operation were different, the latest first. */
    private static Iterable<Integer> pastStates(SearchState state, Candidate candidate) {
        if (Objects.requireNonNull(candidate.operation).instruction() instanceof KeyInstructions.Listing listing
                && listing.since() != null) {
            return List.of(1); // A read that is not atomic may show any state of each key.
        }
        TreeSet<Integer> positions = new TreeSet<>();
        for (Cell cell : candidate.footprint.allCells(state.store)) {
            if (!(cell instanceof Cell.OfKey key)) continue;
            for (KeyVersion version : state.store.versions(key.key())) {
                positions.add(version.position());
                if (state.store.isLost(version, View.PRESENT)) positions.add(version.position() + 1);
            }
        }
        return positions.descendingSet();
    }

    /** Returns the losses that bring a cell closer to what a blocked candidate needs. */
    static List<Candidate> losses(SearchState state, Cell cell, Candidate blocked) {
        if (!state.candidates.mayLose()) return List.of();
        if (cell instanceof Cell.OfKey(String key)) return losses(state, key, blocked);
        SequentialStore.LeaseVersion last =
                cell instanceof Cell.OfLease(long id) ? state.store.leaseVersion(id, 0) : null;
        return last == null ? List.of() : loss(state, last.operation(), last.position(), List.of());
    }

    private static List<Candidate> losses(SearchState state, String key, Candidate blocked) {
        KeyVersion top = state.store.version(key, View.PRESENT);
        if (top == null) return List.of();
        if (blocked.step instanceof Deviate loss && loss.deviation().undoes()) {
            // A deletion that was read after the window can still be lost, if the puts before it are lost first.
            return state.store.versions(key).stream()
                    .filter(version -> version.position() == loss.step() && version.entry() == null)
                    .map(state.store::beneath)
                    .filter(Objects::nonNull)
                    .flatMap(version -> loss(state, version.operation(), version.position(), List.of()).stream())
                    .toList();
        }
        List<ValueNeeds.Need> needs = blocked.needs.stream()
                .filter(need -> need.cell.equals(new Cell.OfKey(key)))
                .limit(1)
                .toList();
        return needs.isEmpty() || liesBeneath(state.store, top, needs.get(0).value)
                ? loss(state, top.operation(), top.position(), needs)
                : List.of();
    }

    private static boolean liesBeneath(SequentialStore store, KeyVersion top, @Nullable String value) {
        return value == null
                || store.versions(top.key()).stream()
                        .anyMatch(version -> value.equals(ValueNeeds.value(version.entry()))
                                && !store.isLost(version, View.PRESENT));
    }

    /** Where both kinds of loss are allowed, the milder one names the step. */
    private static List<Candidate> loss(
            SearchState state, long operation, int position, List<ValueNeeds.Need> restored) {
        Deviate step = new Deviate(Deviation.DIRTY_READ, operation, 0, position);
        if (withFault(state, step) == null) step = new Deviate(Deviation.LOST_WRITE, operation, 0, position);
        var loss = new Candidate(step, null, false, state.taken.get(position - 1).footprint);
        loss.supplies = restored;
        return List.of(loss);
    }
}
