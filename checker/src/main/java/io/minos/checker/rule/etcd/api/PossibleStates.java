package io.minos.checker.rule.etcd.api;

import io.minos.checker.model.etcd.KeySpace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The states that a key space can be in at the current revision of a replay. There are several only while indeterminate
 * writes leave a choice. At most {@code width} are kept, the likeliest ones: any one that
 * explains the history proves it valid, but if all fail after some were dropped, nothing is proved.
 */
final class PossibleStates {
    /**
     * @param used the indeterminate writes that have taken effect, by their index in the history
     * @param guesses how many of them no response or watch event showed at its revision
     */
    private record State(KeySpace keys, Set<Long> used, int guesses) {
        /** Whichever writes either history has left may still take effect, so merging never causes a violation. */
        State merged(State other) {
            Set<Long> both = new HashSet<>(used);
            both.retainAll(other.used);
            return new State(keys, both, Math.min(guesses, other.guesses));
        }
    }

    /** @param writesNeeded how many more indeterminate writes it takes to reach what is seen next */
    private record Successor(State state, int writesNeeded) {}

    /**
     * How much of the possible states a replay explores.
     *
     * @param width how many states are kept
     * @param successorsMax no further write is tried for a revision once it has more successors than this
     */
    record Effort(int width, int successorsMax) {}

    private final int width;
    private final int successorsMax;
    private final KeySightings sightings;
    private List<State> states = List.of(new State(KeySpace.EMPTY, Set.of(), 0));
    private boolean incomplete;

    PossibleStates(Effort effort, KeySightings sightings) {
        width = effort.width();
        successorsMax = effort.successorsMax();
        this.sightings = sightings;
    }

    /** Returns the states, the likeliest first; none between a violation and the next read of all keys. */
    List<KeySpace> all() {
        return states.stream().map(State::keys).toList();
    }

    boolean areLost() {
        return states.isEmpty();
    }

    /** Returns whether a state was dropped that may be the true one. */
    boolean areIncomplete() {
        return incomplete;
    }

    /** Keeps the states for which a response is right, each as the response leaves it; returns whether there are any. */
    boolean advance(Function<KeySpace, Optional<KeySpace>> response) {
        List<State> next = new ArrayList<>();
        for (State state : states) {
            response.apply(state.keys()).ifPresent(after -> next.add(new State(after, state.used(), state.guesses())));
        }
        states = next.size() <= 1 ? next : distinct(next);
        return !states.isEmpty();
    }

    /**
     * Passes a revision that no acknowledged write made: one of these writes made it, or something outside the key space.
     *
     * @param writes the likeliest first
     * @param effect of a write on a state; the same instance if it cannot take effect there
     */
    void branch(long revision, List<ModelledCall> writes, BiFunction<ModelledCall, KeySpace, KeySpace> effect) {
        boolean observed = sightings.provesChange(revision);
        Map<KeySpace, Successor> next = new LinkedHashMap<>();
        if (!observed) {
            states.forEach(state -> offer(state, revision, next));
        }
        for (ModelledCall write : writes) {
            if (next.size() > successorsMax) {
                incomplete = true;
                break;
            }
            if (states.size() > 1 && !sightings.allowInAnyState(write.request(), revision)) {
                continue;
            }
            for (State state : states) {
                KeySpace after = state.used().contains(write.operation().index()) ? state.keys() : effect.apply(write, state.keys());
                if (!after.equals(state.keys()) && sightings.allow(state.keys(), after, revision)) {
                    Set<Long> used = new HashSet<>(state.used());
                    used.add(write.operation().index());
                    offer(new State(after, used, state.guesses() + (observed || write.operation().ok() ? 0 : 1)), revision, next);
                }
            }
        }
        // If nothing explains what was seen, the response that showed it is reported when the replay gets there.
        if (!next.isEmpty()) {
            keep(next.values());
        }
    }

    /** Adds the state unless no writes can lead from it to the next sightings. */
    private void offer(State state, long revision, Map<KeySpace, Successor> next) {
        Successor known = next.get(state.keys());
        if (known != null) {
            next.put(state.keys(), new Successor(known.state().merged(state), known.writesNeeded()));
        } else {
            sightings.writesNeeded(state.keys(), revision).ifPresent(count -> next.put(state.keys(), new Successor(state, count)));
        }
    }

    private static List<State> distinct(List<State> states) {
        Map<KeySpace, State> distinct = new LinkedHashMap<>();
        states.forEach(state -> distinct.merge(state.keys(), state, State::merged));
        return List.copyOf(distinct.values());
    }

    /** Half of the room goes to the states with the fewest guesses, the rest to those nearest to what is seen next. */
    private void keep(Collection<Successor> next) {
        Comparator<Successor> byGuesses = Comparator.comparingInt(one -> one.state().guesses());
        List<Successor> sorted = next.stream().sorted(byGuesses).toList();
        states = Stream.concat(sorted.stream().limit(width / 2),
                sorted.stream().skip(width / 2).sorted(Comparator.comparingInt(Successor::writesNeeded)).limit(width / 2))
                .map(Successor::state).toList();
        incomplete |= states.size() < next.size();
    }

    /** Records that revisions were passed without trying the writes that could have made them. */
    void skip() {
        incomplete = true;
    }

    /** Continues from what a read of all keys has shown, which makes up for every state that was dropped. */
    void resetTo(KeySpace keys) {
        if (incomplete || states.isEmpty()) {
            states = List.of(new State(keys, Set.of(), 0));
            incomplete = false;
        }
    }
}
