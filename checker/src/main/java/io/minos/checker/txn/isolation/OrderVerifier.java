package io.minos.checker.txn.isolation;

import static io.minos.checker.txn.isolation.OrderCertificate.NEVER;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.TxnSink;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.txn.isolation.IsolationRules.Order;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Replays an {@link OrderCertificate} against the transactions and the definition of a level. It searches for nothing
 * and uses nothing that the search has derived, so a proof rests on this class and {@link VisibilityVerifier} alone.
 * Only the dirty reads of registers have no place in an order, and {@link ReadSources} compares them with the writes.
 */
final class OrderVerifier {
    /**
     * The states of keys, each after a commit. A state is a number, and -1 is the first one of every key.
     *
     * @param values a list's version is -1 if no read shows it
     * @param latest of the transactions that the state shows, the one that was invoked last
     */
    record KeyStates(IntArrayList writes, IntArrayList values, IntArrayList latest, IntArrayList befores) {
        KeyStates(int expected) {
            this(
                    new IntArrayList(expected),
                    new IntArrayList(expected),
                    new IntArrayList(expected),
                    new IntArrayList(expected));
        }
    }

    private final TxnTable table;
    private final IsolationRules rules;
    private final OrderCertificate order;
    private final StepMeter meter;
    private final KeyStates all;
    private final int[] states;
    private final int[] observed;
    private final int[] lastCommits;
    private final int[] owners;
    /** By micro-operation: its transaction's last write of the key before it, and the last of all. */
    private final SparseInts earlierWrites;

    private final int[] lastWrites;
    private final PairMap acknowledgedAppends = new PairMap(0);

    private OrderVerifier(TxnTable table, IsolationRules rules, OrderCertificate order, StepMeter meter) {
        this.table = table;
        this.rules = rules;
        this.order = order;
        this.meter = meter;
        all = new KeyStates(table.writeCount());
        states = IntColumns.none(table.keyCount());
        observed = IntColumns.none(table.micros());
        lastCommits = IntColumns.none(table.keyCount());
        owners = table.owners();
        earlierWrites = new SparseInts(table.micros());
        lastWrites = new int[table.micros()];
        int[] writes = IntColumns.none(table.keyCount());
        for (int txn = 0; txn < table.size(); txn++) {
            int first = table.firstMicro(txn);
            for (int micro = first; micro < table.endMicro(txn); micro++) {
                earlierWrites.set(micro, writes[table.key(micro)] < first ? -1 : writes[table.key(micro)]);
                if (table.kind(micro).writes()) writes[table.key(micro)] = micro;
            }
            for (int micro = first; micro < table.endMicro(txn); micro++) {
                lastWrites[micro] = writes[table.key(micro)] < first ? -1 : writes[table.key(micro)];
            }
        }
        if (rules.reads() != Reads.DIRTY) return;
        txns().filter(table::ok)
                .flatMap(this::micros)
                .filter(micro -> table.kind(micro) == Micro.APPEND)
                .forEach(append -> acknowledgedAppends.put(table.key(append), table.value(append), append));
    }

    /** @throws IllegalStateException if the order does not explain the history, which is a bug of the search */
    static void verify(
            TxnTable table, IsolationRules rules, LossWindows windows, OrderCertificate order, StepMeter meter) {
        var verifier = new OrderVerifier(table, rules, order, meter);
        verifier.checkOrders();
        verifier.checkLosses(windows);
        int[] commits = verifier.replay();
        if (rules.hasVisibility()) {
            new VisibilityVerifier(table, rules, order, verifier.all, meter).verify(commits, verifier.observed);
        }
    }

    static void check(boolean holds, TxnTable table, int txn, String what) {
        if (!holds) throw new IllegalStateException("The verifier rejects the order: #" + table.id(txn) + " " + what);
    }

    private IntStream txns() {
        return IntStream.range(0, table.size());
    }

    private IntStream micros(int txn) {
        return IntStream.range(table.firstMicro(txn), table.endMicro(txn));
    }

    private int start(int txn) {
        return rules.hasSnapshots() ? order.snapshots[txn] : order.commits[txn];
    }

    private void checkOrders() {
        int[] timed =
                rules.order() == Order.REAL_TIME ? txns().filter(table::ok).toArray() : new int[0];
        long[] completions = IntStream.of(timed)
                .mapToLong(table::completed)
                .sorted()
                .distinct()
                .toArray();
        int[] latestCommits = IntColumns.none(completions.length + 1);
        IntStream.of(timed).forEach(txn -> {
            int at = Arrays.binarySearch(completions, table.completed(txn)) + 1;
            latestCommits[at] = Math.max(latestCommits[at], order.commits[txn]);
        });
        for (int i = 1; i < latestCommits.length; i++) {
            latestCommits[i] = Math.max(latestCommits[i], latestCommits[i - 1]);
        }
        int[] sessions = new int[table.size()];
        int lastChange = txns().map(txn -> Math.max(
                        order.losses[txn] == NEVER ? -1 : order.losses[txn],
                        table.ok(txn) && table.writes(txn) ? order.commits[txn] : -1))
                .max()
                .orElse(-1);
        for (int txn = 0; txn < table.size(); txn++) {
            boolean commits = order.commits[txn] != NEVER;
            check(commits ? !table.failed(txn) : !table.ok(txn), table, txn, "has another outcome");
            if (!commits) continue;
            int found = Arrays.binarySearch(completions, table.invoked(txn));
            check(
                    rules.order() != Order.REAL_TIME || latestCommits[found < 0 ? ~found : found] < start(txn),
                    table,
                    txn,
                    "violates real time");
            check(
                    rules.order() == Order.NONE
                            || table.predecessor(txn) < 0
                            || sessions[table.predecessor(txn)] < start(txn),
                    table,
                    txn,
                    "violates its session");
            sessions[txn] = Math.max(order.commits[txn], table.sibling(txn) < 0 ? -1 : sessions[table.sibling(txn)]);
            check(rules.reads() != Reads.SERIAL || start(txn) + 1 == order.commits[txn], table, txn, "is not serial");
            check(
                    !table.isFinalRead(txn) || micros(txn).allMatch(read -> order.points[read] > lastChange),
                    table,
                    txn,
                    "is not final");
            check(
                    !table.isFinalState(txn)
                            || micros(txn)
                                            .map(read -> order.points[read])
                                            .distinct()
                                            .count()
                                    <= 1,
                    table,
                    txn,
                    "is not one state");
        }
    }

    private void checkLosses(LossWindows windows) {
        boolean[] allowed = new boolean[table.size()];
        for (LossWindows.Window window : windows.all()) {
            int after = txns().filter(txn -> table.completed(txn) < window.from())
                    .flatMap(txn -> IntStream.concat(
                            IntStream.of(order.commits[txn]), micros(txn).map(read -> order.points[read])))
                    .max()
                    .orElse(-1);
            int before = txns().filter(txn -> rules.order() == Order.REAL_TIME && table.invoked(txn) > window.to())
                    .map(this::start)
                    .min()
                    .orElse(NEVER);
            txns().forEach(txn ->
                    allowed[txn] |= window.mayUndo(table.ok(txn), table.invoked(txn), table.completed(txn))
                            && Math.max(after, order.commits[txn]) < order.losses[txn]
                            && order.losses[txn] < before);
        }
        txns().forEach(txn -> check(order.losses[txn] == NEVER || allowed[txn], table, txn, "is lost without a fault"));
    }

    /** Returns the transactions in the order of their commits. */
    private int[] replay() {
        int[] changes = IntColumns.none(order.endTime);
        int[] firstReads = IntColumns.none(order.endTime);
        int[] nextReads = new int[table.micros()];
        for (int[] times : List.of(order.commits, order.losses)) {
            for (int txn = 0; txn < times.length; txn++) {
                if (times[txn] == NEVER) continue;
                check(changes[times[txn]] < 0 && times[txn] % 2 == 1, table, txn, "has no time of its own");
                changes[times[txn]] = txn;
            }
        }
        for (int read = 0; read < table.micros(); read++) {
            if (order.points[read] < 0) continue;
            nextReads[read] = firstReads[order.points[read]];
            firstReads[order.points[read]] = read;
        }
        var commits = new IntArrayList();
        for (int time = 0; time < order.endTime; time++) {
            meter.steps(4);
            for (int read = firstReads[time]; read >= 0; read = nextReads[read]) {
                observed[read] = states[table.key(read)];
            }
            int txn = changes[time];
            if (txn >= 0 && time == order.losses[txn]) {
                micros(txn).filter(micro -> table.kind(micro).writes()).forEach(write -> undo(txn, table.key(write)));
            } else if (txn >= 0) {
                commit(txn);
                commits.add(txn);
            }
        }
        // A dirty read may follow its own commit, so the values are compared at the end.
        for (int micro = 0; micro < table.micros(); micro++) {
            if (!table.kind(micro).writes() && order.commits[owners[micro]] != NEVER) checkRead(owners[micro], micro);
        }
        return commits.toArray();
    }

    private boolean isDirty(int txn) {
        return rules.reads() == Reads.DIRTY && !table.isFinalRead(txn);
    }

    private void commit(int txn) {
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            int key = table.key(micro);
            if (table.kind(micro).writes()) {
                check(
                        !rules.hasSnapshots() || !rules.writersConflict() || lastCommits[key] < start(txn),
                        table,
                        txn,
                        "overlaps another writer");
            } else if (order.points[micro] >= 0 && !isDirty(txn)) {
                boolean guarded = earlierWrites.get(micro) >= 0 || (rules.hasStableCursors() && lastWrites[micro] >= 0);
                check(!guarded || lastCommits[key] < order.points[micro], table, txn, "loses an update");
            }
        }
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            int key = table.key(micro);
            if (lastWrites[micro] != micro) continue;
            states[key] = apply(micro, states[key]);
            lastCommits[key] = order.commits[txn];
        }
    }

    /** Applies a transaction's writes of a key, given the last of them. */
    private int apply(int last, int before) {
        boolean appends = table.kind(last) == Micro.APPEND;
        int earlier = appends && before >= 0 ? all.latest().get(before) : owners[last];
        all.values().add(appends ? withAppends(before, last) : table.value(last));
        all.latest().add(table.invoked(earlier) > table.invoked(owners[last]) ? earlier : owners[last]);
        all.befores().add(before);
        return IntColumns.append(all.writes(), last);
    }

    private int writer(int state) {
        return owners[all.writes().get(state)];
    }

    private int withAppends(int state, int last) {
        int version = state < 0 ? TxnSink.EMPTY : all.values().get(state);
        for (int element : appendsUpTo(last)) {
            version = version < 0 ? -1 : table.child(table.key(last), version, element);
        }
        return version;
    }

    private Deque<Integer> appendsUpTo(int last) {
        Deque<Integer> elements = new ArrayDeque<>();
        for (int append = last; append >= 0; append = earlierWrites.get(append)) elements.push(table.value(append));
        meter.steps(elements.size());
        return elements;
    }

    private void undo(int txn, int key) {
        var later = new IntArrayList();
        int state = states[key];
        for (;
                state >= 0 && order.commits[writer(state)] >= order.commits[txn];
                state = all.befores().get(state)) {
            if (writer(state) != txn) later.add(all.writes().get(state));
        }
        meter.steps(later.size());
        while (!later.isEmpty()) state = apply(later.removeLast(), state);
        states[key] = state;
    }

    private void checkRead(int txn, int read) {
        int key = table.key(read);
        int state = observed[read];
        boolean ofList = table.kind(read) == Micro.READ_LIST;
        if (isDirty(txn)) {
            check(
                    !ofList || isDirtyPrefix(table.elements(table.value(read)), key, state),
                    table,
                    txn,
                    "reads another list");
            return;
        }
        int own = earlierWrites.get(read);
        int value = ofList
                ? withAppends(state, own)
                : own >= 0
                        ? table.value(own)
                        : state < 0 ? Txns.NIL : all.values().get(state);
        check(
                (value == table.value(read)) != (table.kind(read) == Micro.READ_OTHER_THAN),
                table,
                txn,
                "reads another value");
        if (own >= 0 && !ofList) return;
        int point = order.points[read];
        check(
                point >= 0 && point < order.commits[txn] && (!rules.hasSnapshots() || point == start(txn)),
                table,
                txn,
                "reads at the wrong time");
        check(
                state < 0 || !table.isTimed() || table.invoked(all.latest().get(state)) <= table.completed(txn),
                table,
                txn,
                "reads the future");
    }

    /** Returns whether the acknowledged elements of the list begin the acknowledged elements of the state. */
    private boolean isDirtyPrefix(List<Integer> elements, int key, int state) {
        Deque<Integer> acknowledged = new ArrayDeque<>();
        for (int at = state; at >= 0; at = all.befores().get(at)) {
            if (!table.ok(writer(at))) continue;
            appendsUpTo(all.writes().get(at)).descendingIterator().forEachRemaining(acknowledged::push);
        }
        List<Integer> expected = List.copyOf(acknowledged);
        List<Integer> shown = elements.stream()
                .filter(element -> acknowledgedAppends.get(key, element) >= 0)
                .toList();
        return shown.size() <= expected.size() && shown.equals(expected.subList(0, shown.size()));
    }
}
