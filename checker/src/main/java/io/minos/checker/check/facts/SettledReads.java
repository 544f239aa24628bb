package io.minos.checker.check.facts;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.FinalValues.Shown;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the reads that serve as final reads in a history that marks none: those after the store had to settle. */
public final class SettledReads {
    private SettledReads() {}

    /**
     * Returns which of these operations are final reads, which must see every acknowledged write among them. Such a
     * read begins after the last of these writes, and either is linearizable and marked as final, or the store had
     * time to settle.
     */
    public static Predicate<Operation> finalAmong(List<Operation> operations, History history) {
        Optional<Operation> lastWrite = operations.stream()
                .filter(one -> one.ok() && !one.action().readOnly())
                .max(Comparator.comparingLong(Operation::completed));
        boolean linearizable = Guarantees.of(history).hasLinearizableReads();
        return read -> read.ok()
                && read.action().readOnly()
                && lastWrite
                        .filter(write -> write.completed() < read.index()
                                && ((linearizable
                                                && read.f().equals(F.FINAL_READ)
                                                && !read.action().serializable())
                                        || FinalValues.of(history).isSettled(write, read)))
                        .isPresent();
    }

    /**
     * Returns what these reads showed of each written key, in order of invocation.
     *
     * @param isSettled whether a write has settled by the start of a read
     */
    public static Map<String, List<Shown>> byKey(History history, BiPredicate<Operation, Operation> isSettled) {
        Operation lastWrite = history.operations().stream()
                .filter(operation ->
                        operation.ok() && !Changes.requested(operation).isEmpty())
                .max(Comparator.comparingLong(Operation::completed))
                .orElse(null);
        if (lastWrite == null) return Map.of();
        NavigableSet<String> written = new TreeSet<>();
        Set<String> indeterminate = new HashSet<>();
        for (Changes.Change change : Changes.of(history)) {
            written.add(change.key());
            if (!change.operation().ok()) indeterminate.add(change.key());
        }
        Leases.of(history).keys().forEach(written::remove);
        Map<String, List<Shown>> shown = new HashMap<>();
        for (Operation read : history.operations(Action.Read.class, Action.Range.class, Action.Txn.class)) {
            if (!read.ok()
                    || read.action().serializable()
                    || read.index() < lastWrite.completed()
                    || !isSettled.test(lastWrite, read)) {
                continue;
            }
            Map<String, String> values = new HashMap<>();
            Changes.shown(read, kv -> values.put(kv.key(), kv.value()));
            keysOf(read.action(), written).filter(written::contains).forEach(key -> {
                List<Shown> ofKey = shown.computeIfAbsent(key, absent -> new ArrayList<>());
                // An indeterminate write may take effect between two reads, so they need not agree.
                if (indeterminate.contains(key)) ofKey.clear();
                ofKey.add(new Shown(read, values.get(key)));
            });
        }
        return shown;
    }

    private static Stream<String> keysOf(Action action, NavigableSet<String> written) {
        if (action instanceof Action.Range range && range.kvs() != null) {
            return written.tailSet(range.prefix()).stream().takeWhile(key -> key.startsWith(range.prefix()));
        }
        if (action instanceof Action.Txn txn) {
            return txn.micros().stream()
                    .filter(micro -> micro instanceof Action.Micro.Read read && read.seen() != null)
                    .map(Action.Micro::key);
        }
        return action instanceof Action.Read read && read.seen() != null ? Stream.of(read.key()) : Stream.empty();
    }
}
