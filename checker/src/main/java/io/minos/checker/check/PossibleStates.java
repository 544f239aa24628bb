package io.minos.checker.check;

import io.minos.checker.model.etcd.KeySpace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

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

    private final int width;
    private final KeySightings sightings;
    private List<State> states = List.of(new State(KeySpace.EMPTY, Set.of(), 0));
    private boolean incomplete;

    PossibleStates(int width, KeySightings sightings) {
        this.width = width;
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
     * @param effect of a write on a state; the same instance if it cannot take effect there
     */
    void branch(long revision, List<ModelledCall> writes, BiFunction<ModelledCall, KeySpace, KeySpace> effect) {
        boolean observed = sightings.provesChange(revision);
        List<State> next = new ArrayList<>(observed ? List.of() : states);
        for (State state : states) {
            for (ModelledCall write : writes) {
                KeySpace after = state.used().contains(write.operation().index()) ? state.keys() : effect.apply(write, state.keys());
                if (!after.equals(state.keys()) && sightings.allow(state.keys(), after, revision)) {
                    Set<Long> used = new HashSet<>(state.used());
                    used.add(write.operation().index());
                    next.add(new State(after, used, state.guesses() + (observed || write.operation().ok() ? 0 : 1)));
                }
            }
        }
        Map<State, Integer> needed = new LinkedHashMap<>();
        distinct(next).forEach(state -> sightings.writesNeeded(state.keys(), revision).ifPresent(count -> needed.put(state, count)));
        // If nothing explains what was seen, the response that showed it is reported when the replay gets there.
        if (!needed.isEmpty()) {
            keep(needed);
        }
    }

    private static List<State> distinct(List<State> states) {
        Map<KeySpace, State> distinct = new LinkedHashMap<>();
        states.forEach(state -> distinct.merge(state.keys(), state, State::merged));
        return List.copyOf(distinct.values());
    }

    /** Half of the room goes to the states with the fewest guesses, the rest to those nearest to what is seen next. */
    private void keep(Map<State, Integer> writesNeeded) {
        Comparator<State> byGuesses = Comparator.comparingInt(State::guesses);
        Set<State> kept = new LinkedHashSet<>(writesNeeded.keySet().stream().sorted(byGuesses).limit(width / 2).toList());
        kept.addAll(writesNeeded.keySet().stream().filter(state -> !kept.contains(state))
                .sorted(Comparator.<State, Integer>comparing(writesNeeded::get).thenComparing(byGuesses)).limit(width / 2).toList());
        incomplete |= kept.size() < writesNeeded.size();
        states = List.copyOf(kept);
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
