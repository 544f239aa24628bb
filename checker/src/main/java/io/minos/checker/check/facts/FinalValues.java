package io.minos.checker.check.facts;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What each node showed of a key in its last final read, or else what the {@link SettledReads} showed. */
public final class FinalValues {
    /** @param value null: the key was missing */
    public record Shown(Operation read, @Nullable String value) {}

    private record Read(Operation operation, String prefix, Map<String, String> values) {}

    private final List<Read> reads;
    private final Map<String, List<Shown>> settled;
    private final Guarantees guarantees;
    private final long healedNanos;

    public static FinalValues of(History history) {
        return history.derived(FinalValues.class, FinalValues::new);
    }

    private FinalValues(History history) {
        guarantees = Guarantees.of(history);
        healedNanos = EventIndex.of(history).allHealedNanos();
        Map<List<String>, Operation> last = new LinkedHashMap<>();
        for (Operation operation : history.operations(Action.Range.class)) {
            Action.Range range = (Action.Range) operation.action();
            boolean mayLag = range.serializable() && guarantees.hasLinearizableReads();
            if (operation.f().equals(F.FINAL_READ) && operation.ok() && range.kvs() != null && !mayLag) {
                last.put(List.of(range.prefix(), String.valueOf(operation.node())), operation);
            }
        }
        reads = last.values().stream().map(FinalValues::read).toList();
        boolean needsSettled = history.isWhole() && !guarantees.isStrictlySerializable() && !FinalReads.areDue(history);
        settled = needsSettled ? SettledReads.byKey(history, this::isSettled) : Map.of();
    }

    private static Read read(Operation operation) {
        Action.Range range = (Action.Range) operation.action();
        Map<String, String> values = new HashMap<>();
        Objects.requireNonNull(range.kvs()).forEach(kv -> values.put(kv.key(), kv.value()));
        return new Read(operation, range.prefix(), values);
    }

    public boolean hasSettledReads() {
        return !settled.isEmpty();
    }

    /** Returns the keys that more than one of the settled reads show. */
    public List<String> keysReadTwice() {
        return settled.entrySet().stream()
                .filter(key -> key.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    public List<Shown> of(String key) {
        if (hasSettledReads()) return settled.getOrDefault(key, List.of());
        return reads.stream()
                .filter(read -> key.startsWith(read.prefix()))
                .map(read -> new Shown(read.operation(), read.values().get(key)))
                .toList();
    }

    /** Returns whether the store had to show the write by the time of the read. */
    public boolean isDue(Operation write, Operation read) {
        return guarantees.hasLinearizableReads() ? write.completed() < read.index() : isSettled(write, read);
    }

    /** Returns whether the read began at least the settling time after the write and after the last heal. */
    public boolean isSettled(Operation write, Operation read) {
        return healedNanos != Long.MAX_VALUE
                && read.invokedNanos() - Math.max(healedNanos, write.completedNanos())
                        >= guarantees.settle().toNanos();
    }
}
