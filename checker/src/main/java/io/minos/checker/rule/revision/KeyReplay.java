package io.minos.checker.rule.revision;

import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.history.Action;
import io.minos.checker.history.LockAction;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.revision.KeyStep.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays the steps of one key in the order of revisions, keeping every state that the key can be in.
 *
 * <p>Between two steps, indeterminate writes may have happened at free revisions. The replay counts how many of the puts and
 * deletions it has used, and does not try their permutations, which keeps it polynomial. That can only admit more states, so a
 * mismatch is certain. Which value followed which is decided by the linearizability search.
 */
final class KeyReplay {
    /**
     * An observation that fits no possible state.
     *
     * @param possible the states that the key can have had, the simplest first
     * @param causes the earlier steps that determined them
     */
    record Mismatch(Observation observation, List<KeyState> possible, List<KeyStep> causes) {}

    /** A state, and the number of indeterminate puts and deletions that it takes to reach it. */
    private record Possibility(KeyState state, int puts, int deletions) {
        Possibility with(KeyState other) {
            return new Possibility(other, puts, deletions);
        }
    }

    private final KeySteps.OfKey key;
    private final RevisionOwners owners;
    private final Budget budget;
    private List<Possibility> possible = List.of(new Possibility(KeyState.MISSING, 0, 0));
    /** The indeterminate changes that were invoked early enough for the current revision. */
    private final List<Changes.Change> puts = new ArrayList<>(0);

    private int deletions;
    private @Nullable KeyStep lastChange;
    private @Nullable KeyStep lastDecisive;
    private @Nullable KeyStep lastObservation;

    KeyReplay(KeySteps.OfKey key, RevisionOwners owners, Budget budget) {
        this.key = key;
        this.owners = owners;
        this.budget = budget;
    }

    /** Returns the first mismatch. The result is empty if there is none, or if the budget ran out. */
    Optional<Mismatch> run() {
        long revision = 0;
        for (KeyStep step : key.steps()) {
            if (!budget.spend(0, possible.size())) break;
            if (step.revision() > revision) {
                advance(revision, step);
                revision = step.revision();
            }
            if (step instanceof KeyStep.Change change) {
                apply(change);
            } else if (step instanceof Observation observation && !observe(observation) && !budget.exhausted()) {
                List<KeyStep> causes = Stream.of(lastChange, lastDecisive, lastObservation)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
                return Optional.of(new Mismatch(
                        observation,
                        possible.stream().map(Possibility::state).distinct().toList(),
                        causes));
            }
        }
        return Optional.empty();
    }

    /** Adds what may have happened after a revision, up to that of the next step. */
    private void advance(long from, KeyStep next) {
        if (key.indeterminate().isEmpty() && !mayBeLeased()) return;
        if (next instanceof Observation seen
                && seen.claim() instanceof KeyStep.Is is
                && is.kv().mod() > 0
                && is.kv().mod() <= from) return;
        long to = next.revision();
        long free = owners.freeBetween(from, to);
        if (free > 0) {
            admit(to - 1);
            expand(free, KeyState.UNOBSERVED);
        }
        if (owners.isFree(to)) {
            admit(to);
            expand(1, to);
        }
    }

    private boolean mayBeLeased() {
        for (Possibility one : possible) {
            if (one.state().lease() != 0) return true;
        }
        return false;
    }

    private void admit(long revision) {
        long deadline = owners.deadline(revision);
        for (int i = puts.size() + deletions; i < key.indeterminate().size(); i++) {
            Changes.Change change = key.indeterminate().get(i);
            if (change.operation().index() >= deadline) return;
            if (change.value() == null) deletions++;
            else puts.add(change);
        }
    }

    /** Adds the possibilities that up to so many further changes lead to, each of which is given this revision. */
    private void expand(long changes, long revision) {
        Map<KeyState, List<Possibility>> reached = new LinkedHashMap<>();
        List<Possibility> frontier = new ArrayList<>();
        for (Possibility one : possible) {
            if (keep(one, reached)) frontier.add(one);
        }
        for (long i = 0; i < changes && !frontier.isEmpty() && budget.spend(0, frontier.size()); i++) {
            List<Possibility> next = new ArrayList<>();
            for (Possibility one : frontier) {
                successors(one, revision, successor -> {
                    if (keep(successor, reached)) next.add(successor);
                });
            }
            frontier = next;
        }
        possible = reached.values().stream().flatMap(List::stream).toList();
    }

    /** Keeps a possibility unless the same state can be reached with no more indeterminate changes. */
    private static boolean keep(Possibility one, Map<KeyState, List<Possibility>> reached) {
        List<Possibility> same = reached.computeIfAbsent(one.state(), absent -> new ArrayList<>(1));
        for (Possibility other : same) {
            if (other.puts() <= one.puts() && other.deletions() <= one.deletions()) return false;
        }
        same.removeIf(other -> one.puts() <= other.puts() && one.deletions() <= other.deletions());
        same.add(one);
        return true;
    }

    private void successors(Possibility from, long revision, Consumer<Possibility> into) {
        KeyState state = from.state();
        if (from.puts() < puts.size()
                && puts.stream().anyMatch(put -> mayApply(put.operation().action(), state))) {
            into.accept(new Possibility(state.put(null, 0, revision), from.puts() + 1, from.deletions()));
        }
        if (!state.exists()) return;
        if (state.lease() != 0
                || state.hasUnknownValue() && puts.stream().anyMatch(put -> Changes.leases(put.operation()))) {
            into.accept(from.with(KeyState.MISSING));
        } else if (from.deletions() < deletions) {
            into.accept(new Possibility(KeyState.MISSING, from.puts(), from.deletions() + 1));
        }
    }

    private static boolean mayApply(Action put, KeyState state) {
        if (put instanceof Action.Cas cas) {
            String expect = cas.expect();
            return expect == null ? !state.exists() : state.hasUnknownValue() || expect.equals(state.value());
        }
        return !(put instanceof LockAction.Try && state.exists());
    }

    private void apply(KeyStep.Change change) {
        List<Possibility> next = new ArrayList<>(possible.size());
        for (Possibility one : possible) {
            next.add(one.with(
                    change.value() == null
                            ? KeyState.MISSING
                            : one.state().put(change.value(), change.lease(), change.revision())));
        }
        possible = next.size() == 1 ? next : next.stream().distinct().toList();
        lastChange = change;
        lastObservation = null;
    }

    /** Keeps the possibilities that fit. If none does, it changes nothing and returns false. */
    private boolean observe(Observation observation) {
        List<Possibility> fitting = new ArrayList<>(possible.size());
        for (Possibility one : possible) {
            KeyState state = one.state();
            if (!observation.claim().fits(state)) continue;
            if (state.hasUnknownValue() && observation.claim() instanceof KeyStep.Is is) {
                puts.stream()
                        .filter(put -> is.holds(put.value(), Changes.lease(put.operation())))
                        .map(put -> state.holding(is.kv().value(), Changes.lease(put.operation())))
                        .distinct()
                        .forEach(known -> fitting.add(one.with(known)));
            } else {
                fitting.add(one);
            }
        }
        if (fitting.isEmpty()) return false;
        if (fitting.size() < possible.size()) lastDecisive = observation;
        lastObservation = observation;
        possible = fitting;
        return true;
    }
}
