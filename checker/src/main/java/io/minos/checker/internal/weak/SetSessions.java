package io.minos.checker.internal.weak;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.Changes;
import io.minos.checker.internal.facts.Keys;
import io.minos.checker.internal.facts.Workloads;
import io.minos.checker.internal.facts.WrittenValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges the reads of sets process by process, for a level weaker than linearizable. As in {@link SetCheck}, each
 * element is judged by itself, since a store need not read a whole set atomically.
 */
final class SetSessions {
    private final Reads level;
    private final Ruling ruling;
    /** By process and element: the operation since which the process must see the element. */
    private final Map<String, Map<String, Operation>> known = new HashMap<>();
    private final List<Operation> acknowledged = new ArrayList<>();
    private long reads;
    private long readsAfterOwnAdd;
    private long staleReads;

    SetSessions(History history, Reads level, Ruling ruling) {
        this.level = level;
        this.ruling = ruling;
        for (Operation operation : Workloads.of(history).sets().operations()) {
            if (!operation.ok() || operation.action().serializable()) continue;
            if (operation.action() instanceof Action.Write add) {
                acknowledged.add(operation);
                if (level != Reads.EVENTUAL) knownTo(operation).putIfAbsent(add.key(), operation);
            } else if (operation.action() instanceof Action.Range range && range.kvs() != null) {
                read(operation, key -> key.startsWith(range.prefix()), history);
            } else if (operation.action() instanceof Action.Read single && single.seen() != null) {
                read(operation, single.key()::equals, history);
            }
        }
    }

    long reads() {
        return reads;
    }

    long readsAfterOwnAdd() {
        return readsAfterOwnAdd;
    }

    long staleReads() {
        return staleReads;
    }

    private Map<String, Operation> knownTo(Operation operation) {
        return known.computeIfAbsent(operation.process(), absent -> new LinkedHashMap<>());
    }

    private void read(Operation read, Predicate<String> requested, History history) {
        List<Kv> kvs = new ArrayList<>();
        Changes.shown(read, kvs::add);
        Keys elements = Workloads.of(history).sets().keys();
        WrittenValues written = WrittenValues.of(history);
        Map<String, Operation> due = knownTo(read);
        Set<String> shown = new HashSet<>();
        reads++;
        if (!due.isEmpty()) readsAfterOwnAdd++;
        for (Kv kv : kvs) {
            if (!elements.contains(kv.key())) continue;
            shown.add(kv.key());
            if (!written.mayBeWrittenBy(kv, read.completed())) WeakReads.unwritten(read, kv.key(), kv.value(), ruling);
            if (level == Reads.SEQUENTIAL) due.putIfAbsent(kv.key(), read);
        }
        Predicate<String> missing = key -> requested.test(key) && !shown.contains(key);
        for (String key : due.keySet().stream().filter(missing).toList()) {
            Operation since = Objects.requireNonNull(due.remove(key));
            boolean own = since.action() instanceof Action.Write;
            ruling.anomaly(own ? "own-write" : "non-monotonic-read", "Process " + read.process()
                    + (own ? " added " : " saw ") + key + ", and its later read misses it.", key, since, read);
        }
        if (acknowledged.stream().anyMatch(
                add -> add.completed() < read.index() && missing.test(((Action.Write) add.action()).key()))) {
            staleReads++;
        }
    }
}
