package io.minos.checker.definitions;

import io.minos.checker.definitions.LevelRow.Respects;
import io.minos.checker.definitions.LevelRow.Rule;
import io.minos.checker.definitions.SmallHistory.SmallFault;
import io.minos.checker.definitions.SmallTxn.Ending;
import io.minos.checker.definitions.SmallTxn.Step;
import io.minos.checker.definitions.SmallTxn.Verb;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a guarantee by its definition in checker/docs/guarantees.md: it tries every order of commits and undos, and
 * every point for every read. It shares no code with the checks. Sets of transactions or events are bit masks.
 */
final class EveryExplanation {
    static final int KEYS = 3;
    /** These requests write only if their reads hold, also when they are indeterminate. */
    private static final Set<String> COMPARING = Set.of("cas", "guarded-txn", "transfer");

    /**
     * A commit or an undo, and the state after it. The point p is the one after the event p; event 0 is the start.
     *
     * @param undoneBy the fault of an undo; null for a commit
     * @param live the transactions that are committed and not undone, in order
     * @param past the events that this one had to see, at a level that is transitive
     */
    private record Point(
            int txn, @Nullable SmallFault undoneBy, List<Integer> live, List<List<Integer>> values, int past) {}

    /** The step of an external read, a point that has what it returned, and the events that it observes there. */
    private record Placed(int step, int key, int point, int observed) {}

    private final SmallHistory history;
    private final LevelRow level;
    private final List<SmallTxn> txns = new ArrayList<>();
    private final List<Point> order = new ArrayList<>();
    private final int acknowledged;
    private final int finals;
    private final int[] predecessors;
    /** The event at which each transaction has committed; 0 if it has not. */
    private final int[] commit;

    private EveryExplanation(SmallHistory history, LevelRow level, IntPredicate keys) {
        this.history = history;
        this.level = level;
        for (SmallTxn txn : history.txns()) {
            boolean atomic = history.workload().hasAtomicFinalRead();
            if (txn.f().equals("members") || (txn.f().equals("final-read") && !atomic)) {
                txn.steps().forEach(step -> txns.add(txn.with(List.of(step))));
            } else {
                txns.add(txn);
            }
            if (txn.f().equals("delete") && !txn.writes() && level.isOfEachKey()) {
                // A delete that found nothing may still leave a tombstone for the other replicas.
                txns.add(new SmallTxn(
                        txn.process(),
                        "delete",
                        Ending.INFO,
                        txn.end(),
                        txn.end(),
                        List.of(new Step(Verb.WRITE, txn.steps().get(0).key(), List.of()))));
            }
        }
        txns.removeIf(txn -> !keys.test(txn.steps().get(0).key()));
        txns.sort(Comparator.comparing(SmallTxn::writes));
        acknowledged = those(SmallTxn::ok);
        finals = those(history::isFinal);
        predecessors = txns.stream()
                .mapToInt(txn -> those(other -> level.orders(other, txn)))
                .toArray();
        commit = new int[txns.size()];
        push(-1, null, List.of(), 0);
    }

    static boolean exists(SmallHistory history, LevelRow level) {
        if (!level.isOfEachKey()) return new EveryExplanation(history, level, any -> true).extend(0);
        return IntStream.range(0, KEYS)
                .allMatch(key ->
                        converges(history, key) && new EveryExplanation(history, level, any -> any == key).extend(0));
    }

    /** The final reads of a key differ only by the values of indeterminate requests, and a tombstone is none. */
    private static boolean converges(SmallHistory history, int key) {
        return history.txns().stream()
                        .filter(history::isFinal)
                        .flatMap(txn -> txn.steps().stream())
                        .filter(read -> read.key() == key
                                && history.txns().stream()
                                        .noneMatch(txn -> txn.ending() == Ending.INFO
                                                && txn.steps().contains(new Step(Verb.WRITE, key, read.value()))))
                        .distinct()
                        .count()
                <= 1;
    }

    private boolean extend(int committed) {
        if ((acknowledged & ~committed) == 0 && (level.rule() != Rule.UNCOMMITTED || allowsDirtyReads())) return true;
        for (int t = 0; t < txns.size(); t++) {
            SmallTxn txn = txns.get(t);
            if (has(committed, t) || txn.ending() == Ending.FAIL || (!txn.ok() && !txn.writes())) continue;
            if (((predecessors[t] | due(t)) & ~committed) != 0) continue;
            for (int seen : views(t)) {
                commit[t] = order.size();
                List<Integer> live = new ArrayList<>(now().live());
                live.add(t);
                push(t, null, live, seen);
                boolean explained = extend(committed | 1 << t);
                order.remove(order.size() - 1);
                commit[t] = 0;
                if (explained || losesNothingByCommittingNow(t, committed)) return explained;
            }
        }
        return !history.durable() && undo(committed);
    }

    /** A reader changes no state, so it gains by waiting only if it binds a session or an undo. */
    private boolean losesNothingByCommittingNow(int t, int committed) {
        return !txns.get(t).writes()
                && !(level.isTransitive() && IntStream.of(predecessors).anyMatch(before -> has(before, t)))
                && history.faults().stream().allMatch(fault -> !precedes(fault, t) || isOver(fault, committed));
    }

    private boolean isOver(SmallFault fault, int committed) {
        return history.durable() || members(committed).anyMatch(t -> precedes(fault, t));
    }

    private boolean undo(int committed) {
        for (int t : now().live()) {
            SmallTxn txn = txns.get(t);
            for (SmallFault fault : faultsThatCanUndo(txn, committed)) {
                List<Integer> live = new ArrayList<>(now().live());
                live.remove(Integer.valueOf(t));
                push(t, fault, live, withTheirPast(conflicting(txn)));
                boolean explained = extend(committed);
                order.remove(order.size() - 1);
                if (explained) return true;
            }
        }
        return false;
    }

    /** The fault that ends last demands the least of what follows. Only dirty reads depend on when it began. */
    private List<SmallFault> faultsThatCanUndo(SmallTxn txn, int committed) {
        return history.faults().stream()
                .filter(fault -> history.mayUndo(fault, txn) && !isOver(fault, committed))
                .filter(fault -> (those(other -> other.ok() && other.end() < fault.injected()) & ~committed) == 0)
                .sorted(Comparator.comparingInt(SmallFault::healed).reversed())
                .limit(level.rule() == Rule.UNCOMMITTED ? Integer.MAX_VALUE : 1)
                .toList();
    }

    /** Returns whether the undos of a fault precede a transaction. */
    private boolean precedes(SmallFault fault, int t) {
        return (level.respects() == Respects.REAL_TIME || has(finals, t))
                && txns.get(t).start() > fault.healed() + history.settle();
    }

    /** Returns the writes that a transaction must see because it is a final read. */
    private int due(int t) {
        return has(finals, t) ? those(txn -> txn.ok() && txn.writes()) : 0;
    }

    /** Returns, for each way in which the transaction can commit now, what it then must have seen. */
    private Set<Integer> views(int t) {
        if (level.rule() == Rule.UNCOMMITTED && !has(finals, t)) return Set.of(0);
        Set<Integer> views = new TreeSet<>();
        int last = order.size() - 1;
        boolean isTransfer = txns.get(t).f().equals("transfer") && txns.get(t).writes();
        // Every final-read is repeated, so it shows one state.
        boolean isState =
                txns.get(t).f().equals("final-read") && !history.workload().followsReads();
        if (!(level.isAtLeast(Rule.PREFIX) || isState) || isTransfer) {
            place(t, 0, isTransfer ? last : earliest(t), last, new ArrayList<>(), views);
            return views;
        }
        int first = level.rule() == Rule.SERIAL ? last : earliest(t);
        for (int snapshot = last; snapshot >= first && views.isEmpty(); snapshot--) {
            if (level.rule() == Rule.SNAPSHOT && commitsAfter(snapshot, txns.get(t)::conflictsWith)) break;
            place(t, 0, snapshot, snapshot, new ArrayList<>(), views);
        }
        return views;
    }

    /** Returns the first point that a read or a snapshot of the transaction may have. */
    private int earliest(int t) {
        int follows = due(t) | (level.isAtLeast(Rule.PREFIX) ? predecessors[t] : 0);
        for (int p = order.size() - 1; p > 0; p--) {
            SmallFault fault = order.get(p).undoneBy();
            if (fault == null
                    ? has(follows, order.get(p).txn())
                    : precedes(fault, t) && (has(finals, t) || level.isAtLeast(Rule.ATOMIC))) {
                return p;
            }
        }
        return 0;
    }

    /** Gives the reads from this step on every point between two bounds, and collects the views that are allowed. */
    private void place(int t, int at, int first, int last, List<Placed> placed, Set<Integer> views) {
        SmallTxn txn = txns.get(t);
        if (at == txn.steps().size()) {
            int seen = mustSee(t, placed);
            if (allows(txn, placed, seen)) views.add(level.isTransitive() ? seen : 0);
            return;
        }
        Step step = txn.steps().get(at);
        List<Step> own = ownWrites(txn, at);
        boolean unknown = !txn.ok() && !COMPARING.contains(txn.f());
        boolean internal = !own.isEmpty() && own.get(0).verb() == Verb.WRITE;
        boolean free = step.writes() || unknown || (step.verb() == Verb.DIFFERS && level.isOfEachKey());
        if (free || internal) {
            if (free || step.accepts(after(List.of(), own))) {
                place(t, at + 1, first, last, placed, views);
            }
            return;
        }
        int tried = -1;
        for (int p = last; p >= first && (views.isEmpty() || level.isTransitive()); p--) {
            if (!step.accepts(after(order.get(p).values().get(step.key()), own))) continue;
            if (!own.isEmpty() && commitsAfter(p, other -> other.writes(step.key()))) continue;
            int observed = observed(p, step.key());
            if (observed == tried) continue; // Of two points that show the same, the later is never worse.
            int shown = history.workload().hasSums() ? inEffect(p, step.key()) : observed;
            if (members(shown).anyMatch(event -> isFuture(txnAt(event), txn))) continue;
            tried = observed;
            placed.add(new Placed(at, step.key(), p, observed));
            place(t, at + 1, first, last, placed, views);
            placed.remove(placed.size() - 1);
        }
    }

    /** An indeterminate transaction may run at any time after its invocation. */
    private boolean isFuture(SmallTxn writer, SmallTxn reader) {
        boolean timesAreReal = !history.workload().isImported() || level.respects() == Respects.REAL_TIME;
        return timesAreReal && reader.ok() && writer.start() > reader.end();
    }

    /** A read observes the last writer of a register or an account, and every writer of a list. */
    private int observed(int point, int key) {
        if (history.workload().hasSums()) return Integer.highestOneBit(changes(point, key));
        return history.workload().hasLists() ? inEffect(point, key) : Integer.highestOneBit(inEffect(point, key));
    }

    /** Returns the commits that have written a key by a point, and are not undone there. */
    private int inEffect(int point, int key) {
        int writers = 0;
        for (int t : order.get(point).live()) {
            if (txns.get(t).writes(key)) writers |= 1 << commit[t];
        }
        return writers;
    }

    /** Returns the commits and undos that have changed a key by a point. */
    private int changes(int point, int key) {
        return events(event -> event <= point && txnAt(event).writes(key));
    }

    /** Returns the earlier writers of a transaction's keys. In a bank an undo is a writer too. */
    private int conflicting(SmallTxn txn) {
        return events(event -> txn.conflictsWith(txnAt(event))
                && (order.get(event).undoneBy() == null || history.workload().hasSums()));
    }

    private int withTheirPast(int seen) {
        return members(seen).map(event -> order.get(event).past()).reduce(seen, (some, more) -> some | more);
    }

    /** Returns the events that every read of the transaction must see. */
    private int mustSee(int t, List<Placed> placed) {
        if (!level.isAtLeast(Rule.OWN_WRITES)) return 0;
        int seen = members(predecessors[t]).map(other -> 1 << commit[other]).sum();
        if (level.rule() == Rule.OWN_WRITES) return seen;
        for (Placed read : placed) seen |= read.observed();
        if (level.rule() == Rule.UPDATE_ATOMIC || level.rule() == Rule.PARALLEL) seen |= conflicting(txns.get(t));
        return level.isTransitive() ? withTheirPast(seen) : seen;
    }

    private boolean allows(SmallTxn txn, List<Placed> placed, int mustSee) {
        int seen = mustSee;
        for (Placed read : placed) {
            if (seen != 0
                    && (seen
                                    & events(event ->
                                            event > read.point() && txnAt(event).writes(read.key())))
                            != 0) {
                return false;
            }
            if (level.rule() == Rule.MONOTONIC) seen |= read.observed();
            if (level.rule() == Rule.CURSOR
                    && commitsAfter(read.point(), other -> other.writes(read.key()))
                    && txn.with(txn.steps().subList(read.step(), txn.steps().size()))
                            .writes(read.key())) {
                return false;
            }
        }
        return true;
    }

    /** At read uncommitted the reads have no tie to the commits, so they are compared with the whole order. */
    private boolean allowsDirtyReads() {
        for (int t = 0; t < txns.size(); t++) {
            SmallTxn txn = txns.get(t);
            for (int at = 0; txn.ok() && !has(finals, t) && at < txn.steps().size(); at++) {
                if (txn.steps().get(at).writes()) continue;
                if (!(history.workload().hasLists() ? allowsDirtyList(t, at) : allowsDirtyValue(t, at))) return false;
            }
        }
        return true;
    }

    private boolean allowsDirtyValue(int t, int at) {
        Step read = txns.get(t).steps().get(at);
        List<Step> own = ownWrites(txns.get(t), at);
        if (read.value().equals(after(List.of(), own))) return true;
        Step write = new Step(Verb.WRITE, read.key(), read.value());
        // A transaction that replaces what it read commits after the one writer of that value.
        int writers = those(txn -> txn.steps().contains(write));
        boolean replaces = own.isEmpty() && txns.get(t).writes(read.key()) && Integer.bitCount(writers) == 1;
        return members(otherWriters(t, write))
                .anyMatch(writer -> !replaces || !txns.get(writer).ok() || commit[writer] < commit[t]);
    }

    private boolean allowsDirtyList(int t, int at) {
        int key = txns.get(t).steps().get(at).key();
        List<Integer> list = txns.get(t).steps().get(at).value();
        List<Integer> own = after(List.of(), ownWrites(txns.get(t), at));
        Predicate<Integer> definite = element ->
                those(txn -> txn.ok() && txn.steps().contains(new Step(Verb.APPEND, key, List.of(element)))) != 0;
        List<Integer> shown = list.stream().filter(definite).toList();
        if (Set.copyOf(list).size() < list.size()
                || !list.containsAll(own)
                || !list.stream()
                        .allMatch(element -> own.contains(element)
                                || otherWriters(t, new Step(Verb.APPEND, key, List.of(element))) != 0)) {
            return false;
        }
        for (Point point : order) {
            if (point.undoneBy() != null
                    && point.undoneBy().injected() > txns.get(t).end()) break;
            List<Integer> state =
                    point.values().get(key).stream().filter(definite).toList();
            if (!shown.equals(state.stream().limit(shown.size()).toList())) continue;
            if (shown.size() == state.size()) return true;
            // The read may lack the later appends of the last transaction.
            if (shown.isEmpty()) continue;
            Step end = new Step(Verb.APPEND, key, List.of(shown.get(shown.size() - 1)));
            Step last = new Step(Verb.APPEND, key, List.of(state.get(state.size() - 1)));
            if (those(txn -> txn.steps().contains(end) && txn.steps().contains(last)) != 0) return true;
        }
        return false;
    }

    private int otherWriters(int t, Step write) {
        return those(txn -> txn.steps().contains(write) && !isFuture(txn, txns.get(t))) & ~(1 << t);
    }

    private boolean commitsAfter(int point, Predicate<SmallTxn> which) {
        for (int t = 0; t < txns.size(); t++) {
            if (commit[t] > point && which.test(txns.get(t))) return true;
        }
        return false;
    }

    private void push(int t, @Nullable SmallFault undoneBy, List<Integer> live, int past) {
        List<List<Integer>> values =
                new ArrayList<>(Collections.nCopies(KEYS, history.workload().initial()));
        for (int writer : live) {
            for (Step step : txns.get(writer).steps()) {
                if (step.writes()) values.set(step.key(), after(values.get(step.key()), List.of(step)));
            }
        }
        order.add(new Point(t, undoneBy, live, values, past));
    }

    private SmallTxn txnAt(int event) {
        return txns.get(order.get(event).txn());
    }

    private Point now() {
        return order.get(order.size() - 1);
    }

    /** Returns the transaction's writes of a step's key before that step. */
    static List<Step> ownWrites(SmallTxn txn, int at) {
        List<Step> own = new ArrayList<>();
        for (Step step : txn.steps().subList(0, at)) {
            if (step.writes() && step.key() == txn.steps().get(at).key()) own.add(step);
        }
        return own;
    }

    /** Returns a key's value after these writes of it. */
    static List<Integer> after(List<Integer> before, List<Step> writes) {
        List<Integer> value = before;
        for (Step write : writes) {
            if (write.verb() == Verb.ADD && value.isEmpty()) continue; // The account is missing.
            List<Integer> next = new ArrayList<>(write.verb() == Verb.APPEND ? value : List.of());
            next.addAll(
                    write.verb() == Verb.ADD
                            ? List.of(value.get(0) + write.value().get(0))
                            : write.value());
            value = next;
        }
        return value;
    }

    private int those(Predicate<SmallTxn> which) {
        int set = 0;
        for (int t = 0; t < txns.size(); t++) set |= which.test(txns.get(t)) ? 1 << t : 0;
        return set;
    }

    private int events(IntPredicate which) {
        int set = 0;
        for (int event = 1; event < order.size(); event++) set |= which.test(event) ? 1 << event : 0;
        return set;
    }

    private static IntStream members(int set) {
        return IntStream.range(0, Integer.SIZE - Integer.numberOfLeadingZeros(set))
                .filter(t -> has(set, t));
    }

    private static boolean has(int set, int t) {
        return (set & 1 << t) != 0;
    }
}
