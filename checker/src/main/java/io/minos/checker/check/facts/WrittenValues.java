package io.minos.checker.check.facts;

import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.model.Footprint.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the requests that wrote a value, including those that failed and those that a transaction overwrote itself. */
public final class WrittenValues {
    private final Map<Fact, List<Operation>> writers = new HashMap<>();
    private final Set<String> objects = new HashSet<>();

    public static WrittenValues of(History history) {
        return history.derived(WrittenValues.class, WrittenValues::new);
    }

    private WrittenValues(History history) {
        for (Operation operation : history.operations()) {
            Effects effects = operation.effects();
            if (effects.subject() == Effects.Subject.OBJECTS) objects.addAll(effects.keys());
            effects.writes().forEach(write -> add(write.key(), write.value(), operation));
        }
    }

    private void add(String key, @Nullable String value, Operation operation) {
        writers.computeIfAbsent(new Fact(key, value), absent -> new ArrayList<>(1))
                .add(operation);
    }

    /** Returns the requests that wrote or appended the value, or that deleted the key if it is null. */
    public List<Operation> requests(String key, @Nullable String value) {
        return writers.getOrDefault(new Fact(key, value), List.of());
    }

    private List<Operation> writers(Kv kv) {
        return requests(kv.key(), kv.value());
    }

    /** Returns whether a request that was invoked before this event of the history can have written the value. */
    public boolean mayBeWrittenBy(Kv kv, long index) {
        if (objects.contains(kv.key())) {
            return true; // The store computes such values, and the workload's check judges them.
        }
        for (Operation writer : writers(kv)) {
            if (writer.index() < index && Changes.mayMakeRevision(writer)) return true;
        }
        return false;
    }

    /** Returns whether any request has appended the element to the list, whatever became of that request. */
    public boolean wasAppended(String list, String element) {
        return writers.containsKey(new Fact(list, element));
    }

    /** Returns a request for this value that certainly had no effect, if all requests for it are of that kind. */
    public Optional<Operation> failedWrite(Kv kv) {
        return writers(kv).stream().anyMatch(Changes::mayMakeRevision)
                ? Optional.empty()
                : writers(kv).stream().findFirst();
    }
}
