package io.minos.scenarios.sweep;

import io.minos.reports.finding.RunFinding;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holds the states that seemed stuck, so that the other states come first. A cluster's files may name its addresses,
 * so no second cluster can watch such a state. It is started again later, and then has the whole bound of the check.
 *
 * @param <T> what is known of a state
 */
final class StuckStates<T> {
    /** Each state holds the files of all nodes. */
    private static final int HELD_MAX = 12;

    private static final int PATIENCE_PER_RECOVERY = 3;

    /** @param symptom is equal for states that seem stuck in the same way */
    record Stuck<T>(T state, Set<String> symptom) {}

    private final Deque<Stuck<T>> held = new ArrayDeque<>();
    private final Set<Set<String>> provedSymptoms = new HashSet<>();
    private final Consumer<T> repeats;
    private Duration patience;
    private boolean setsAside = true;

    /**
     * @param patience how long a recovery may take until one has been slower
     * @param repeats takes the states whose symptom has been waited for in vain, and which are not started again
     */
    StuckStates(Duration patience, Consumer<T> repeats) {
        this.patience = patience;
        this.repeats = repeats;
    }

    /** Returns after how long a state seems stuck; nothing if every state is waited for at once. */
    Optional<Duration> patience() {
        return setsAside ? Optional.of(patience) : Optional.empty();
    }

    /** Learns from a state whose nodes have served after this time. */
    void recoveredIn(Duration time) {
        patience = Collections.max(List.of(patience, time.multipliedBy(PATIENCE_PER_RECOVERY)));
    }

    /** Call this if a state cannot be relied on to get stuck a second time. */
    void stopSettingAside() {
        setsAside = false;
    }

    void add(Stuck<T> state) {
        if (provedSymptoms.stream()
                .anyMatch(proved -> covers(proved, state.symptom()) && covers(state.symptom(), proved))) {
            repeats.accept(state.state());
        } else {
            held.add(state);
        }
    }

    private static boolean covers(Set<String> symptom, Set<String> other) {
        return other.stream().allMatch(sign -> symptom.stream().anyMatch(own -> RunFinding.mayBeSame(own, sign)));
    }

    /** Notes that a state with this symptom did not recover within the bound of the check. */
    void prove(Set<String> symptom) {
        provedSymptoms.add(symptom);
        List<Stuck<T>> all = List.copyOf(held);
        held.clear();
        all.forEach(this::add);
    }

    boolean isFull() {
        return held.size() >= HELD_MAX;
    }

    Optional<Stuck<T>> take() {
        return Optional.ofNullable(held.poll());
    }
}
