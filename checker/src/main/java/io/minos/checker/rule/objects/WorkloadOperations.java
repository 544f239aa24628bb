package io.minos.checker.rule.objects;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.history.StoredValues;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.workload.PlannedWorkloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one generated workload in Jepsen's terms. A store performs an {@link ObjectAction} either itself or
 * as transactions on keys; this class reads both, so that one checker judges both.
 */
public final class WorkloadOperations {
    /**
     * What one request did to lists, counters or accounts.
     *
     * @param action a read-only one only if it was answered
     */
    public record Performed(Operation operation, ObjectAction action, boolean isFinalRead) {
        /** @param object the counter or bank that it belongs to; null if all are judged together */
        public Recorded recorded(String f, @Nullable String object, Datum request, Datum response) {
            return WorkloadOperations.recorded(operation, f, object, request, response, isFinalRead);
        }
    }

    private final boolean planned;
    private final List<Operation> operations;
    private final Set<String> keys = new HashSet<>();
    /** Also has the keys of unanswered reads, whose values count if a range shows any. */
    private final Set<String> requestedKeys = new TreeSet<>();

    private final Predicate<Operation> settled;

    /** @param own tells the operations that a store performs itself for this workload */
    public WorkloadOperations(History history, String kind, Predicate<Action> own) {
        List<String> prefixes = prefixes(history, kind);
        planned = !prefixes.isEmpty();
        List<Operation> requests = history.operations(Action.Txn.class, ObjectAction.class, Action.Range.class).stream()
                .filter(operation -> operation.action() instanceof ObjectAction object
                        ? own.test(object)
                        : prefixes.stream().anyMatch(operation.action().firstKey()::startsWith))
                .toList();
        operations = requests.stream()
                .filter(operation -> !operation.action().serializable())
                .filter(operation -> operation.ok() || !operation.action().readOnly())
                .toList();
        settled = planned ? read -> false : settledReads(history, operations);
        operations.forEach(operation -> addKeys(operation.action(), keys));
        requests.forEach(operation -> addKeys(operation.action(), requestedKeys));
    }

    private static void addKeys(Action action, Set<String> keys) {
        if (action instanceof ObjectAction object) keys.addAll(object.keys());
        if (action instanceof Action.Txn txn) txn.micros().forEach(micro -> keys.add(micro.key()));
    }

    /** A user's own client marks no final reads. Under weaker guarantees, those after the settling time count as such. */
    private static Predicate<Operation> settledReads(History history, List<Operation> operations) {
        Guarantees guarantees = Guarantees.of(history);
        Operation last = operations.stream()
                .filter(operation -> operation.ok() && !operation.action().readOnly())
                .max(Comparator.comparingLong(Operation::completed))
                .orElse(null);
        if (last == null || guarantees.isStrictlySerializable()) return read -> false;
        FinalValues finals = FinalValues.of(history);
        return read -> read.action().readOnly() && read.index() > last.completed() && finals.isSettled(last, read);
    }

    /** Returns whether the run's first line plans a kind of workload, or the history has one of its operations. */
    static boolean occurIn(History history, String kind, Predicate<Action> own) {
        return !prefixes(history, kind).isEmpty()
                || history.operations(ObjectAction.class).stream()
                        .map(Operation::action)
                        .anyMatch(own);
    }

    private static List<String> prefixes(History history, String kind) {
        return history.run().path(PlannedWorkloads.PREFIXES).properties().stream()
                .filter(workload -> workload.getValue().asText().equals(kind))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the run's first line plans the workload, which then ends with final reads. */
    public boolean planned() {
        return planned;
    }

    public static Recorded recorded(
            Operation operation, String f, @Nullable String object, Datum request, Datum response) {
        return recorded(operation, f, object, request, response, operation.f().equals(F.FINAL_READ));
    }

    private static Recorded recorded(
            Operation operation,
            String f,
            @Nullable String object,
            Datum request,
            Datum response,
            boolean isFinalRead) {
        return new Recorded(
                operation.index(),
                0,
                operation.process(),
                f,
                object,
                request,
                operation.ok() ? response : Datum.NIL,
                operation.outcome(),
                Datum.NIL,
                operation.index(),
                operation.completed(),
                operation.invokedNanos(),
                operation.completedNanos(),
                operation.node(),
                isFinalRead,
                null);
    }

    public static Recording recording(List<Recorded> operations, List<String> nodes) {
        return new Recording("the history", Format.MINOS, operations, List.of(), nodes);
    }

    /** Returns the requests, without serializable reads and reads that were not answered. */
    public List<Operation> all() {
        return operations;
    }

    public boolean usesGuards() {
        return operations.stream().anyMatch(operation -> operation.f().equals(F.GUARDED_TXN));
    }

    /**
     * @param meaning tells what a transaction, or a range that is read as one, does to the objects
     * @throws NumberFormatException if a key holds no number where it should
     */
    public List<Performed> performed(Function<Action.Txn, List<ObjectAction>> meaning) {
        List<Performed> all = new ArrayList<>();
        for (Operation operation : operations) {
            Action action = operation.action();
            List<ObjectAction> actions = action instanceof ObjectAction object
                    ? List.of(object)
                    : meaning.apply(action instanceof Action.Range range ? reads(range) : (Action.Txn) action);
            boolean isFinalRead = operation.f().equals(F.FINAL_READ) || settled.test(operation);
            actions.forEach(one -> all.add(new Performed(operation, one, isFinalRead)));
        }
        return all;
    }

    /** A range reads the missing keys too. */
    private Action.Txn reads(Action.Range range) {
        Map<String, Seen> found = new HashMap<>();
        Objects.requireNonNull(range.kvs()).forEach(kv -> found.put(kv.key(), new Seen(kv)));
        return new Action.Txn(requestedKeys.stream()
                .filter(key -> key.startsWith(range.prefix()) && (keys.contains(key) || found.containsKey(key)))
                .<Action.Micro>map(key -> new Action.Micro.Read(key, found.getOrDefault(key, Seen.MISSING)))
                .toList());
    }

    public static Map<String, Seen> values(Action.Txn txn) {
        Map<String, Seen> values = new TreeMap<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Read read && read.seen() != null) values.put(read.key(), read.seen());
        }
        return values;
    }

    /** Returns by how much the transaction means to change each number. */
    public static Map<String, Long> differences(Action.Txn txn) {
        Map<String, Long> differences = new TreeMap<>();
        for (Action.Micro micro : txn.micros()) {
            if (!(micro instanceof Action.Micro.Write write)) continue;
            differences.put(
                    write.key(), StoredValues.number(write.value()) - StoredValues.number(before(txn, write.key())));
        }
        return differences;
    }

    /** Returns the value that the transaction expects the key to have. */
    public static @Nullable String before(Action.Txn txn, String key) {
        return txn.guards().stream()
                .filter(guard -> guard.key().equals(key))
                .findFirst()
                .map(Action.Guard::value)
                .orElse(null);
    }
}
