package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values that one register can have had at each index of a history, given only its writes. A value is possible
 * from the invocation of its write until a certain write has completed that was invoked after that write's completion.
 * An indeterminate write never completes, so its value stays possible. Every linearization has one of these values.
 */
final class PossibleValues<V> {
    /** The index of no operation. */
    static final long NONE = -1;

    /** @param certain whether it took effect before its operation completed; otherwise it may or may not have */
    record Write<V>(Operation operation, V value, boolean certain) {}

    private record State<V>(boolean mayBeInitial, List<Write<V>> writes) {}

    private record Step<V>(long index, Write<V> write) {}

    private final V initial;
    private final NavigableMap<Long, State<V>> since = new TreeMap<>();

    PossibleValues(V initial, List<Write<V>> writes) {
        this.initial = initial;
        List<Step<V>> steps = new ArrayList<>();
        for (Write<V> write : writes) {
            steps.add(new Step<>(write.operation().index(), write));
            if (write.certain()) {
                steps.add(new Step<>(write.operation().completed(), write));
            }
        }
        steps.sort(Comparator.comparingLong(Step::index));
        State<V> state = new State<>(true, List.of());
        since.put(Long.MIN_VALUE, state);
        for (Step<V> step : steps) {
            long invoked = step.write().operation().index();
            state = step.index() == invoked
                    ? new State<>(
                            state.mayBeInitial(),
                            Stream.concat(state.writes().stream(), Stream.of(step.write()))
                                    .toList())
                    : new State<>(
                            false,
                            state.writes().stream()
                                    .filter(old -> old.operation().completed() > invoked)
                                    .toList());
            since.put(step.index(), state);
        }
    }

    /** Returns the values that are possible at an index, apart from the writes of one operation or of {@link #NONE}. */
    Set<V> at(long index, long ignoredOperation) {
        return values(Stream.of(since.floorEntry(index).getValue()), ignoredOperation);
    }

    /** Returns the values that are possible from an index until an operation completes, apart from its own writes. */
    Set<V> until(Operation operation, long from) {
        return values(since.subMap(since.floorKey(from), operation.completed()).values().stream(), operation.index());
    }

    private Set<V> values(Stream<State<V>> states, long ignoredOperation) {
        Set<V> values = new HashSet<>();
        states.forEach(state -> {
            if (state.mayBeInitial()) {
                values.add(initial);
            }
            state.writes().stream()
                    .filter(write -> write.operation().index() != ignoredOperation)
                    .forEach(write -> values.add(write.value()));
        });
        return values;
    }

    /** Returns the operations whose values are possible at an index. */
    Stream<Operation> writersAt(long index) {
        return since.floorEntry(index).getValue().writes().stream().map(Write::operation);
    }
}
