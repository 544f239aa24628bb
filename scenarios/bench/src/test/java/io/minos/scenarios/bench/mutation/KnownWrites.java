package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Indexes the writes of a true history and the responses that show them, so that rules can tell what is certain. */
final class KnownWrites {
    /** @param value null for a deletion */
    private record Write(Operation operation, @Nullable String value) {}

    private record KeyAndValue(String key, String value) {}

    private final Map<String, List<Write>> byKey = new HashMap<>();
    private final Set<String> leased = new HashSet<>();
    /** The acknowledged operations that certainly made the revision in their header. */
    private final NavigableMap<Long, Operation> byRevision = new TreeMap<>();
    /** For each value, the first response that shows it, and how many do. */
    private final Map<KeyAndValue, Kv> firstShown = new HashMap<>();

    private final Map<Kv, Integer> timesShown = new HashMap<>();

    KnownWrites(History history) {
        for (Operation operation : history.operations()) {
            if (!operation.failed()) writes(operation).forEach(this::add);
            if (operation.action() instanceof ApiCall call && call.madeRevision()) {
                byRevision.put(operation.revision(), operation);
            }
            boolean putsByService = operation.action() instanceof ElectionAction.Campaign
                    || operation.action() instanceof ElectionAction.Proclaim;
            if (operation.ok() && putsByService) byRevision.put(operation.revision(), operation);
            if (operation.ok() && !(operation.action() instanceof Action.Other)) shown(operation.action());
        }
        history.watches()
                .forEach(stream ->
                        stream.responses().forEach(response -> response.events().forEach(this::shown)));
    }

    private static Map<String, Write> writes(Operation operation) {
        Action action = operation.action();
        Map<String, Write> writes = new LinkedHashMap<>();
        BiConsumer<String, @Nullable String> add = (key, value) -> writes.put(key, new Write(operation, value));
        if (action instanceof Action.Write write) add.accept(write.key(), write.value());
        if (action instanceof Action.Cas cas && !Boolean.FALSE.equals(cas.succeeded())) {
            add.accept(cas.key(), cas.value());
        }
        if (action instanceof Action.Delete delete && !Long.valueOf(0).equals(delete.deleted())) {
            add.accept(delete.key(), null);
        }
        if (action instanceof LeaseAction.Put put) add.accept(put.key(), put.value());
        if (action instanceof LockAction.Try attempt && (attempt.entered() || !operation.ok())) {
            add.accept(attempt.key(), "");
        }
        if (action instanceof LockAction.Release release && !Long.valueOf(0).equals(release.deleted())) {
            add.accept(release.key(), null);
        }
        if (action instanceof LockAction.GuardedWrite write && !Boolean.FALSE.equals(write.succeeded())) {
            add.accept(write.key(), write.value());
        }
        for (Action.Micro micro : action instanceof Action.Txn txn ? txn.micros() : List.<Action.Micro>of()) {
            if (!(micro instanceof Action.Micro.Read)) {
                add.accept(micro.key(), micro instanceof Action.Micro.Write write ? write.value() : null);
            }
        }
        return writes;
    }

    private void add(String key, Write write) {
        Operation operation = write.operation();
        byKey.computeIfAbsent(key, absent -> new ArrayList<>()).add(write);
        if (operation.action() instanceof LeaseAction.Put || operation.action() instanceof LockAction.Try) {
            leased.add(key);
        }
        boolean certain = write.value() != null || !(operation.action() instanceof Action.Txn);
        if (operation.ok() && operation.revision() > 0 && certain) byRevision.put(operation.revision(), operation);
    }

    /** Finds the keys that a response shows, wherever its record keeps them. */
    private void shown(@Nullable Object part) {
        if (part instanceof Kv kv) {
            firstShown.merge(
                    new KeyAndValue(kv.key(), kv.value()), kv, (first, later) -> first.version() == 0 ? later : first);
            timesShown.merge(kv, 1, Integer::sum);
        } else if (part instanceof List<?> list) {
            list.forEach(this::shown);
        } else if (part instanceof Record record) {
            FieldWalk.components(record).forEach(this::shown);
        }
    }

    private List<Write> of(String key) {
        return byKey.getOrDefault(key, List.of());
    }

    /** Returns whether acknowledged writes alone decide the key's state at every revision. */
    boolean isSettled(String key) {
        return !leased.contains(key) && hasNoIndeterminateWrite(key);
    }

    boolean hasNoIndeterminateWrite(String key) {
        return of(key).stream().allMatch(write -> write.operation().ok());
    }

    /** Returns whether, before this line of the history, the value may have expired or had so many successors. */
    boolean mayBeReplaced(Kv kv, int times, long index) {
        return leased.contains(kv.key())
                || of(kv.key()).stream()
                                .map(Write::operation)
                                .filter(write ->
                                        write.index() < index && (write.revision() == 0 || write.revision() > kv.mod()))
                                .count()
                        >= times;
    }

    /** Returns whether a second response shows exactly the same. */
    boolean isCorroborated(Kv kv) {
        return timesShown.getOrDefault(kv, 0) > 1;
    }

    /** Returns the only request for this value, if there is just one and it was acknowledged. */
    Optional<Operation> acknowledgedWrite(String key, String value) {
        List<Write> writes =
                of(key).stream().filter(write -> value.equals(write.value())).toList();
        return writes.size() == 1 ? Optional.of(writes.get(0).operation()).filter(Operation::ok) : Optional.empty();
    }

    /** Returns whether the operation wrote a value that no other request wrote, and another response shows it. */
    boolean isObserved(Operation operation) {
        boolean readsItself = operation.action() instanceof Action.Txn txn && txn.reads()
                || operation.action() instanceof LockAction.Try;
        return !readsItself
                && writes(operation).entrySet().stream().anyMatch(write -> {
                    String value = write.getValue().value();
                    return value != null
                            && acknowledgedWrite(write.getKey(), value).isPresent()
                            && firstShown.containsKey(new KeyAndValue(write.getKey(), value));
                });
    }

    Optional<Operation> owner(long revision) {
        return Optional.ofNullable(byRevision.get(revision));
    }

    /** Returns the greatest revision that was acknowledged before this event, or 0. */
    long newestBefore(long index) {
        return byRevision.descendingMap().values().stream()
                .filter(write -> write.completed() < index)
                .findFirst()
                .map(Operation::revision)
                .orElse(0L);
    }

    /** Returns the least revision that a write made which was sent after this event, or 0. */
    long oldestAfter(long index) {
        return byRevision.values().stream()
                .filter(write -> write.index() > index)
                .findFirst()
                .map(Operation::revision)
                .orElse(0L);
    }

    /**
     * Returns whether the key certainly existed for a response that shows it so.
     *
     * @param revision the revision whose state the response shows, or 0 if it reports none
     */
    boolean mustExist(Kv kv, Operation response, long revision) {
        if (leased.contains(kv.key())) return false;
        Stream<Operation> deletions =
                of(kv.key()).stream().filter(write -> write.value() == null).map(Write::operation);
        if (revision > 0) {
            return acknowledgedWrite(kv.key(), kv.value()).isPresent() && deletions.allMatch(Operation::ok);
        }
        return deletions.findAny().isEmpty()
                && of(kv.key()).stream().anyMatch(write -> precedes(write.operation(), response, 0));
    }

    /** Returns the newest value of the key that was certainly overwritten for this response, as other responses showed it. */
    Optional<Kv> overwritten(String key, Operation response, long revision) {
        List<Write> writes = of(key);
        for (int i = writes.size() - 1; i >= 0; i--) {
            String value = writes.get(i).value();
            Kv kv = value == null ? null : firstShown.get(new KeyAndValue(key, value));
            if (kv != null && isOverwritten(key, value, response, revision)) return Optional.of(kv);
        }
        return Optional.empty();
    }

    boolean isOverwritten(String key, String value, Operation response, long revision) {
        return acknowledgedWrite(key, value)
                .filter(old -> of(key).stream()
                        .anyMatch(write -> old.completed() < write.operation().index()
                                && precedes(write.operation(), response, revision)))
                .isPresent();
    }

    private static boolean precedes(Operation write, Operation response, long revision) {
        if (!write.ok() || write.index() == response.index()) return false;
        return revision > 0
                ? write.revision() <= revision
                : !response.action().serializable() && write.completed() < response.index();
    }
}
