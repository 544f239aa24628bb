package io.minos.verifier.replay;

import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.store.SequentialStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The states that one key has had in a {@link WeakReplay}. Unlike in a sequential store, every deletion makes one. */
final class KeyStates {
    /**
     * @param step the step that has made the state; 0 for the first state
     * @param value null if the key is absent
     * @param since no response before this moment can show the state
     */
    record State(int step, @Nullable String value, Moment since) {
        boolean isKnownTo(RecordedOperation reader) {
            return since.index() <= reader.completed().index()
                    && since.nanos() <= reader.completed().nanos();
        }
    }

    private static final State FIRST = new State(0, null, new Moment(Long.MIN_VALUE, Long.MIN_VALUE));

    private final List<State> states = new ArrayList<>(List.of(FIRST));
    private final List<State> writes = new ArrayList<>(List.of(FIRST));
    /** By the step of a write that is lost: when its fault began. */
    private final Map<Integer, Long> lostNanos = new HashMap<>();

    State lastWrite() {
        return writes.get(writes.size() - 1);
    }

    /** Returns the state just before a step, and all later ones. */
    List<State> from(int step) {
        return states.subList(SequentialStore.countWhile(states, one -> one.step < step) - 1, states.size());
    }

    void write(State state) {
        states.add(state);
        writes.add(state);
    }

    /** Undoes the write of an earlier step, if that step has written this key. */
    void lose(int lostStep, long faultNanos, int step) {
        lostNanos.putIfAbsent(lostStep, faultNanos);
        long nanos = Long.MIN_VALUE;
        int kept = writes.size() - 1;
        for (; lostNanos.containsKey(writes.get(kept).step); kept--) {
            nanos = Math.max(nanos, lostNanos.getOrDefault(writes.get(kept).step, nanos));
        }
        State restored = writes.get(kept);
        states.add(new State(step, restored.value, restored.since.orLater(new Moment(Long.MIN_VALUE, nanos))));
    }
}
