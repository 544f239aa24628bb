package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.LossWindows.Window;
import io.minos.checker.txn.isolation.IsolationRules.Order;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The events that an explanation puts in order, and the constraints on them that are known beforehand. The commit of a
 * transaction has the transaction's number. Whatever follows the event {@link #end} never happens, so the order also
 * decides which indeterminate transactions commit and which writes are lost.
 *
 * <p>Most reads need no event below the snapshot levels. If a read has one possible source and nothing of its key can
 * be lost, its point is directly after that source, and every constraint on it has one alternative. That is why these
 * levels are decided in polynomial time (Biswas and Enea, OOPSLA 2019).
 */
final class OrderEvents {
    enum Kind {
        COMMIT,
        SNAPSHOT,
        READ,
        LOSS,
        JOIN,
        INSTANT,
        FINAL,
        END
    }

    private static final Kind[] KINDS = Kind.values();
    private static final long LATE = Long.MAX_VALUE - 4;

    final TxnTable table;
    final IsolationRules rules;
    final ReadSources sources;
    final OrderConstraints constraints = new OrderConstraints();
    final int end;
    /** Every acknowledged write precedes this event, and every final read follows it; -1 without final reads. */
    final int beforeFinalReads;

    private final List<Window> windows;
    private final IntArrayList kinds = new IntArrayList();
    private final IntArrayList subjects = new IntArrayList();
    private final int[] starts;
    private final int[] losses;
    private final int[] points;
    /** By predecessor in a session: the event that follows it and its siblings. */
    private final int[] joins;

    private final Map<Integer, Integer> finalStates = new HashMap<>();
    private final BitSet lossyKeys = new BitSet();
    private final BitSet guarded = new BitSet();
    /** The times of the events that stand for instants. The time 2i is that of index i, so instants are odd. */
    private final long[] instants;

    private final int firstInstant;

    OrderEvents(TxnTable table, IsolationRules rules, LossWindows windows, StepMeter meter) {
        this.table = table;
        this.rules = rules;
        this.windows = windows.all();
        sources = new ReadSources(table, rules, meter);
        starts = new int[table.size()];
        losses = IntColumns.none(table.size());
        points = IntColumns.none(table.micros());
        joins = IntColumns.none(table.size());
        for (int txn = 0; txn < table.size(); txn++) add(Kind.COMMIT, txn);
        end = add(Kind.END, -1);
        beforeFinalReads = txns().anyMatch(table::isFinalRead) ? add(Kind.FINAL, -1) : -1;
        instants = instantsThatMatter();
        firstInstant = kinds.size();
        for (int i = 0; i < instants.length; i++) {
            add(Kind.INSTANT, -1);
            if (i > 0) precedes(Rule.TIME, firstInstant + i - 1, firstInstant + i);
        }
        if (!windows.isEmpty()) txns().forEach(this::addLoss);
        constraints.reserve(table.micros() - table.writeCount() + (rules.order() == Order.NONE ? 0 : table.size()));
        boolean needsEnd = !windows.isEmpty() || !txns().allMatch(sources::hasCommitted);
        txns().forEach(txn -> {
            meter.steps(8);
            starts[txn] = rules.reads() == Reads.SNAPSHOT ? add(Kind.SNAPSHOT, txn) : txn;
            if (starts[txn] != txn) precedes(Rule.STRUCTURE, starts[txn], txn);
            if (needsEnd && sources.hasCommitted(txn)) precedes(Rule.STRUCTURE, txn, end);
            if (predecessor(txn) >= 0) precedes(Rule.SESSION, join(predecessor(txn)), starts[txn]);
            placeInTime(txn);
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                if (sources.isExternal(micro)) addRead(txn, micro);
                if (!sources.isReplacing(micro)) continue;
                constraints.require(
                        Rule.OBSERVED, micro, sources.source(micro), sources.owner(sources.source(micro)), txn);
            }
        });
        if (sources.sequences() > 1) orderLists();
    }

    private IntStream txns() {
        return IntStream.range(0, table.size()).filter(sources::mayCommit);
    }

    private int add(Kind kind, int subject) {
        subjects.add(subject);
        return IntColumns.append(kinds, kind.ordinal());
    }

    private void precedes(Rule rule, int before, int after) {
        constraints.require(rule, -1, -1, before, after);
    }

    private int join(int predecessor) {
        if (table.sibling(predecessor) < 0) return predecessor;
        if (joins[predecessor] < 0) {
            joins[predecessor] = add(Kind.JOIN, -1);
            for (int txn = predecessor; txn >= 0; txn = table.sibling(txn)) {
                precedes(Rule.SESSION, txn, joins[predecessor]);
            }
        }
        return joins[predecessor];
    }

    private long[] instantsThatMatter() {
        LongStream times = windows.stream().mapToLong(window -> 2 * window.from() - 1);
        if (rules.order() == Order.REAL_TIME) {
            times = LongStream.concat(
                    LongStream.concat(times, windows.stream().mapToLong(window -> 2 * window.to() + 1)),
                    txns().filter(table::ok).mapToLong(txn -> 2 * table.completed(txn) + 1));
        }
        return times.sorted().distinct().toArray();
    }

    /** Returns the event of the first instant that is not before this time, which may be one beyond the last. */
    private int instantFrom(long time) {
        int found = Arrays.binarySearch(instants, time);
        return firstInstant + (found < 0 ? ~found : found);
    }

    int startOf(Window window) {
        return instantFrom(2 * window.from() - 1);
    }

    /** Only a level with real-time order has this event. */
    int endOf(Window window) {
        return instantFrom(2 * window.to() + 1);
    }

    List<Window> windowsThatMayUndo(int txn) {
        return windows.stream()
                .filter(window -> window.mayUndo(table.ok(txn), table.invoked(txn), table.completed(txn)))
                .toList();
    }

    private void addLoss(int txn) {
        if (!table.writes(txn)) return;
        windowsThatMayUndo(txn).stream().mapToInt(this::startOf).min().ifPresent(earliest -> {
            losses[txn] = add(Kind.LOSS, txn);
            precedes(Rule.STRUCTURE, txn, losses[txn]);
            precedes(Rule.TIME, earliest, losses[txn]);
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                if (sources.isInstall(micro)) lossyKeys.set(table.key(micro));
            }
        });
    }

    private void placeInTime(int txn) {
        if (table.ok(txn)) precedesCompletion(txn, txn);
        int before = instantFrom(2 * table.invoked(txn)) - 1;
        if (rules.order() == Order.REAL_TIME && before >= firstInstant) precedes(Rule.TIME, before, starts[txn]);
        if (beforeFinalReads >= 0 && table.ok(txn) && table.writes(txn)) precedes(Rule.FINAL, txn, beforeFinalReads);
    }

    private void precedesCompletion(int event, int txn) {
        int after = instantFrom(2 * table.completed(txn));
        if (after < firstInstant + instants.length) precedes(Rule.TIME, event, after);
    }

    private void addRead(int txn, int read) {
        int observed = sources.lastObserved(read);
        boolean dirty = sources.isDirty(read);
        boolean lossy = lossyKeys.get(table.key(read));
        guarded.set(
                read,
                !dirty && (sources.ownWrite(read) >= 0 || (rules.hasStableCursors() && sources.isOverwritten(read))));
        if (table.isFinalState(txn) && !rules.hasSnapshots() && rules.order() != Order.NONE) {
            points[read] = finalStates.computeIfAbsent(txn, this::addFinalState);
        } else if (rules.hasSnapshots() || table.isFinalState(txn) || (guarded.get(read) && !lossy)) {
            points[read] = starts[txn];
        } else if (dirty
                || lossy
                || observed == ReadSources.AMBIGUOUS
                || table.isFinalRead(txn)
                || !sources.hasCommitted(txn)) {
            points[read] = add(Kind.READ, read);
            precedes(Rule.STRUCTURE, points[read], dirty ? end : txn);
            if (dirty) precedesCompletion(points[read], txn);
        }
        if (table.isFinalRead(txn)) precedes(Rule.FINAL, beforeFinalReads, points[read]);
        if (observed >= 0 && sources.hasCommitted(txn)) {
            constraints.require(
                    Rule.OBSERVED, read, observed, sources.owner(observed), points[read] < 0 ? txn : points[read]);
        }
    }

    /** Sessions and real time bind the commit of a final state. Its point may still precede an indeterminate write. */
    private int addFinalState(int txn) {
        int point = add(Kind.SNAPSHOT, txn);
        precedes(Rule.STRUCTURE, point, txn);
        return point;
    }

    /**
     * A list shows the order of its appends. Without losses, the appends that the longest list lacks come after it,
     * which contradicts any list that is not its prefix.
     */
    private void orderLists() {
        for (int sequence = 1; sequence < sources.sequences(); sequence++) {
            int earlier = sources.lastInstall(sources.parent(sequence));
            if (earlier < 0) continue;
            constraints.require(
                    Rule.LIST_ORDER,
                    sources.readOf(sequence),
                    earlier,
                    sources.owner(earlier),
                    sources.owner(sources.lastInstall(sequence)));
        }
        int[] longest = IntColumns.none(table.keyCount());
        listReads().forEach(read -> {
            int known = longest[table.key(read)];
            if (known < 0 || sources.length(sources.source(read)) > sources.length(sources.source(known))) {
                longest[table.key(read)] = read;
            }
        });
        var prefixes = new BitSet();
        Arrays.stream(longest).filter(read -> read >= 0).forEach(read -> orderMissingAppends(read, prefixes));
        var diverged = new BitSet();
        listReads()
                .filter(read -> !prefixes.get(sources.source(read)) && !diverged.get(table.key(read)))
                .forEach(read -> {
                    diverged.set(table.key(read));
                    orderMissingAppends(read, prefixes);
                });
    }

    private IntStream listReads() {
        return IntStream.range(0, table.micros())
                .filter(read -> sources.isExternal(read)
                        && table.kind(read) == Micro.READ_LIST
                        && sources.source(read) != ReadSources.EMPTY
                        && !sources.isDirty(read)
                        && !lossyKeys.get(table.key(read)));
    }

    private void orderMissingAppends(int read, BitSet prefixes) {
        var shown = new HashSet<Integer>();
        for (int sequence = sources.source(read); sequence != ReadSources.EMPTY; sequence = sources.parent(sequence)) {
            prefixes.set(sequence);
            shown.add(sources.lastInstall(sequence));
        }
        int last = sources.owner(sources.lastObserved(read));
        for (int install = sources.firstInstall(table.key(read));
                install >= 0;
                install = sources.nextInstall(install)) {
            if (shown.contains(install) || !sources.mayCommit(sources.owner(install))) continue;
            constraints.require(Rule.LIST_LACKS, read, install, last, sources.owner(install));
        }
    }

    /** The first guess is the order of the responses, in which nothing is lost and nothing indeterminate commits. */
    long[] priorities() {
        long[] priorities = new long[kinds.size()];
        Arrays.setAll(priorities, event -> {
            int txn = txnOf(event);
            if (txn >= 0 && !sources.hasCommitted(txn)) return LATE + 1;
            return switch (kind(event)) {
                case COMMIT -> table.ok(txn) ? 2 * table.completed(txn) : 2 * table.invoked(txn) + 1;
                case SNAPSHOT -> rules.writersConflict() ? 2 * table.invoked(txn) : Long.MIN_VALUE;
                case READ, JOIN, FINAL -> Long.MIN_VALUE;
                case INSTANT -> instants[event - firstInstant];
                case END -> LATE;
                case LOSS -> LATE + 2;
            };
        });
        return priorities;
    }

    Kind kind(int event) {
        return KINDS[kinds.get(event)];
    }

    /** Returns the read of an event of the kind {@link Kind#READ}. */
    int readOf(int event) {
        return subjects.get(event);
    }

    /** Returns the transaction that the event belongs to, or -1. */
    int txnOf(int event) {
        return kind(event) == Kind.READ ? sources.owner(subjects.get(event)) : subjects.get(event);
    }

    /** Returns the transaction's snapshot if that is an event, and otherwise its commit. */
    int start(int txn) {
        return starts[txn];
    }

    /** Returns the loss of the transaction, or -1 if no fault can undo it. */
    int loss(int txn) {
        return losses[txn];
    }

    /** Returns the event at which the read happens, or -1 if it happens directly after its source. */
    int point(int read) {
        return points[read];
    }

    /** Returns the transaction before this one in its session, if the level has sessions, or -1. */
    int predecessor(int txn) {
        return rules.order() == Order.NONE ? -1 : table.predecessor(txn);
    }

    boolean isLossy(int key) {
        return lossyKeys.get(key);
    }

    /** Returns whether no other write of the key may commit between the read and its transaction's commit. */
    boolean isGuarded(int read) {
        return guarded.get(read);
    }

    /** Begins a constraint that holds if the transaction of the micro-operation commits. */
    OrderConstraints requireIfCommitted(Rule rule, int micro, int write) {
        constraints.require(rule, micro, write);
        return sources.hasCommitted(sources.owner(micro)) ? constraints : constraints.or(end, sources.owner(micro));
    }
}
