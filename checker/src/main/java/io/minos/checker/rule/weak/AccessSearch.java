package io.minos.checker.rule.weak;

import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.RegisterAccess.Condition;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.IsolationSearch;
import io.minos.checker.txn.isolation.TxnTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides accesses to registers and sets by {@link IsolationSearch}, with the losses that the history allows. Each
 * operation is a transaction of its own, except that a range reads each key at a point of its own.
 *
 * <p>An <i>element</i> is a key that is written once and never undone, so it changes only from missing to present. A
 * process's last miss and first sight of an element imply its other reads of it. A range can also take all its misses
 * of elements at its earliest point, and all its sights at its latest.
 */
public final class AccessSearch {
    private final Numbering names = new Numbering();
    private final TxnTable.Builder table = new TxnTable.Builder(names);
    private final Predicate<RegisterAccess> isFinal;
    private final Set<String> elements;
    /** Whether a comparison and its write are one step. */
    private final boolean atomic;

    private AccessSearch(Set<String> elements, Predicate<RegisterAccess> isFinal, boolean atomic) {
        this.elements = elements;
        this.isFinal = isFinal;
        this.atomic = atomic;
    }

    /**
     * @param accesses those of one transaction in its order
     * @param isFinal whether a read follows every acknowledged write and every loss
     */
    public static Decision decide(
            List<RegisterAccess> accesses,
            ConsistencyModel level,
            Predicate<RegisterAccess> isFinal,
            History history,
            Budget budget) {
        LossWindows windows = LossWindows.of(history);
        var search = new AccessSearch(
                elements(accesses, isFinal, windows), isFinal, level.contains(ConsistencyModel.SERIALIZABLE));
        Map<Long, List<RegisterAccess>> byOperation = new LinkedHashMap<>();
        search.withoutImplied(accesses.stream()
                        .sorted(Comparator.comparingLong(AccessSearch::index))
                        .toList())
                .forEach(access -> byOperation
                        .computeIfAbsent(index(access), absent -> new ArrayList<>())
                        .add(access));
        byOperation.values().forEach(search::operation);
        return IsolationSearch.decide(search.table.build(), level, windows, budget);
    }

    /** Returns operations on keys as transactions that only real time orders, each under the id at its place. */
    public static TxnTable withoutSessions(List<Operation> operations, List<Long> ids) {
        var search = new AccessSearch(Set.of(), read -> false, true);
        for (int i = 0; i < operations.size(); i++) {
            Operation one = operations.get(i);
            search.table.begin(
                    ids.get(i), search.names.ofProcess(one.process()), one.index(), one.completed(), one.ok(), false);
            search.table.outsideSession();
            search.add(RegisterAccess.all(one, new Keys(List.of())));
        }
        return search.table.build();
    }

    private static long index(RegisterAccess access) {
        return access.operation().index();
    }

    private static Set<String> elements(
            List<RegisterAccess> accesses, Predicate<RegisterAccess> isFinal, LossWindows windows) {
        Map<String, Integer> writes = new HashMap<>();
        Set<String> lasting = new HashSet<>();
        for (RegisterAccess access : accesses) {
            if (access.writes() || access.mayDelete()) {
                writes.merge(access.key(), 1, Integer::sum);
            }
            if (access.writes()
                    ? windows.mayUndo(access.operation()).isEmpty()
                    : access.observes() && access.expected() != null && isFinal.test(access)) {
                lasting.add(access.key());
            }
        }
        lasting.removeIf(key -> writes.getOrDefault(key, 0) != 1);
        return lasting;
    }

    private boolean readsElement(RegisterAccess access) {
        return access.observes()
                && !access.writes()
                && !access.mayDelete()
                && elements.contains(access.key())
                && !(access.operation().action() instanceof Action.Txn);
    }

    private List<RegisterAccess> withoutImplied(List<RegisterAccess> accesses) {
        record Observation(
                String process, String key, @Nullable String value) {}
        Map<Observation, RegisterAccess> strongest = new HashMap<>();
        List<RegisterAccess> needed = new ArrayList<>();
        for (RegisterAccess access : accesses) {
            // A certificate must name the state that a single read saw, so each of those gets a point.
            if (!readsElement(access)
                    || isFinal.test(access)
                    || access.operation().action() instanceof Action.OfKey) {
                needed.add(access);
            } else {
                strongest.merge(
                        new Observation(access.operation().process(), access.key(), access.expected()),
                        access,
                        (earlier, later) -> later.expected() == null ? later : earlier);
            }
        }
        needed.addAll(strongest.values().stream()
                .sorted(Comparator.comparing(RegisterAccess::key))
                .toList());
        needed.sort(Comparator.comparingLong(AccessSearch::index));
        return needed;
    }

    private void operation(List<RegisterAccess> accesses) {
        RegisterAccess first = accesses.get(0);
        if (!(first.operation().action() instanceof Action.Range)) {
            transaction(accesses);
            if (!atomic && first.mayDelete() && !first.writes()) {
                // A delete that found nothing on one replica may still leave a tombstone for the others.
                begin(first.operation(), Txns.Outcome.INFO);
                table.write(names.ofKey(first.key()), Txns.NIL);
            }
            return;
        }
        Map<List<Object>, List<RegisterAccess>> points = new LinkedHashMap<>();
        for (RegisterAccess read : accesses) {
            List<Object> point =
                    readsElement(read) ? List.of(read.expected() == null, isFinal.test(read)) : List.of(read.key());
            points.computeIfAbsent(point, absent -> new ArrayList<>()).add(read);
        }
        boolean isFirst = true;
        for (List<RegisterAccess> reads : points.values()) {
            transaction(reads);
            if (!isFirst) {
                table.beside();
            }
            isFirst = false;
        }
    }

    private void transaction(List<RegisterAccess> accesses) {
        Operation operation = accesses.get(0).operation();
        begin(operation, operation.ok() ? Txns.Outcome.OK : Txns.Outcome.INFO);
        add(accesses);
        if (accesses.stream().allMatch(isFinal)) table.finalRead();
    }

    private void add(List<RegisterAccess> accesses) {
        for (RegisterAccess access : accesses) {
            int key = names.ofKey(access.key());
            if (access.condition() == Condition.EQUAL) {
                table.read(key, value(access.expected()));
            } else if (access.condition() == Condition.DIFFERENT && atomic) {
                table.readOtherThan(key, value(access.expected()));
            }
            if (access.writes()) {
                table.write(key, value(access.written()));
            }
        }
    }

    private void begin(Operation operation, Txns.Outcome outcome) {
        table.begin(
                operation.index(),
                names.ofProcess(operation.process()),
                operation.index(),
                operation.completed(),
                outcome);
    }

    private int value(@Nullable String value) {
        return value == null ? Txns.NIL : names.ofValue(value);
    }
}
