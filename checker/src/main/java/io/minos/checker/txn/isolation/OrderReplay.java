package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.check.facts.LossWindows.Window;
import io.minos.checker.txn.isolation.IsolationRules.Order;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Runs a candidate order, and adds a constraint wherever the order violates the level. Each such constraint holds in
 * every explanation and fails in this order. So the solver gets only the few constraints that matter, out of the
 * quadratic number that the definition has.
 */
final class OrderReplay {
    /** More constraints for one read would save rounds, but most of them would never matter. */
    private static final int MISSED_WRITES_MAX = 3;

    private final OrderEvents events;
    private final TxnTable table;
    private final ReadSources sources;
    private final StepMeter meter;
    private final int[] order;
    private final int[] ranks;
    /** By key its last install so far, and by install the one before and after it, whether or not they are lost. */
    private final int[] lastInstalls;

    private final int[] earlierInstalls;
    private final int[] laterInstalls;
    private final int[] firstInstalls;
    private final int[] installCounts;
    /** By read with an event: the last install before that event, and the last that was not lost by then. */
    private final int[] installsAtPoint;

    private final int[] observedInstalls;

    OrderReplay(OrderEvents events, int[] order, StepMeter meter) {
        this.events = events;
        this.table = events.table;
        this.sources = events.sources;
        this.meter = meter;
        this.order = order;
        ranks = new int[order.length];
        for (int rank = 0; rank < order.length; rank++) ranks[order[rank]] = rank;
        lastInstalls = IntColumns.none(table.keyCount());
        firstInstalls = IntColumns.none(table.keyCount());
        installCounts = new int[table.keyCount()];
        earlierInstalls = new int[table.micros()];
        laterInstalls = IntColumns.none(table.micros());
        // Reads and writes never share a number, so they can share these arrays.
        installsAtPoint = earlierInstalls;
        observedInstalls = laterInstalls;
    }

    /** Returns whether the order explains the history. If it does not, there are new constraints. */
    boolean run() {
        int known = events.constraints.size();
        for (int rank = 0; rank < ranks[events.end]; rank++) {
            int event = order[rank];
            int txn = events.txnOf(event);
            if (txn < 0 || !commits(txn)) continue;
            meter.steps(4);
            switch (events.kind(event)) {
                case READ -> read(events.readOf(event));
                case LOSS -> lose(txn);
                default -> startOrCommit(txn, event);
            }
        }
        if (events.constraints.size() == known && events.rules.hasVisibility()) {
            new VisibilityGraph(events, this, meter).check();
        }
        return events.constraints.size() == known;
    }

    private void startOrCommit(int txn, int event) {
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            if (events.point(micro) == event) read(micro);
        }
        if (event != txn) return;
        boolean firstCommitterWins = events.rules.reads() == Reads.SNAPSHOT && events.rules.writersConflict();
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            if (firstCommitterWins && sources.isInstall(micro)) {
                forbidWritesSince(events.start(txn), micro, true);
            } else if (!firstCommitterWins && events.isGuarded(micro)) {
                forbidWritesSince(events.point(micro), micro, false);
            }
        }
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            if (!sources.isInstall(micro)) continue;
            int key = table.key(micro);
            earlierInstalls[micro] = lastInstalls[key];
            if (lastInstalls[key] < 0) firstInstalls[key] = micro;
            else laterInstalls[lastInstalls[key]] = micro;
            lastInstalls[key] = micro;
            installCounts[key]++;
        }
    }

    private void forbidWritesSince(int point, int micro, boolean isMutual) {
        int other = lastInstalls[table.key(micro)];
        for (int i = 0; i < MISSED_WRITES_MAX && other >= 0 && precedes(point, sources.owner(other)); i++) {
            int writer = sources.owner(other);
            events.requireIfCommitted(Rule.CONFLICT, micro, other)
                    .or(writer, point)
                    .or(sources.owner(micro), isMutual ? events.start(writer) : writer);
            other = earlierInstalls[other];
        }
    }

    private void read(int read) {
        installsAtPoint[read] = lastInstalls[table.key(read)];
        int install = lastPresent(installsAtPoint[read], read);
        observedInstalls[read] = install;
        if (table.kind(read) == Micro.READ_LIST) {
            readList(read);
            return;
        }
        for (int i = 0; i < MISSED_WRITES_MAX && !sources.explains(install, read); i++) {
            OrderConstraints constraint = missed(read, install);
            IntArrayList candidates = sources.candidates(read);
            boolean anyOverwritten = false;
            for (int c = 0; c < candidates.size(); c++) {
                int writer = sources.owner(candidates.get(c));
                if (!precedes(writer, events.point(read))) {
                    constraint.or(writer, events.point(read));
                } else if (isLost(writer, read)) {
                    constraint.or(events.point(read), events.loss(writer));
                } else {
                    constraint.or(sources.owner(install), writer);
                    anyOverwritten = true;
                }
            }
            if (install < 0 || !(anyOverwritten || sources.explains(ReadSources.INITIAL, read))) return;
            install = lastPresent(earlierInstalls[install], read);
        }
    }

    /** Begins a constraint with the ways in which the install, or -1, is not part of the state that the read sees. */
    private OrderConstraints missed(int read, int install) {
        OrderConstraints constraint =
                events.requireIfCommitted(install < 0 ? Rule.OBSERVED : Rule.MISSED, read, install);
        if (install < 0) return constraint;
        int writer = sources.owner(install);
        if (!table.isFinalRead(sources.owner(read)) || !table.ok(writer)) constraint.or(events.point(read), writer);
        return constraint.or(events.loss(writer), events.point(read));
    }

    /** The appends that the list shows precede the read in their order, by the constraints that were known at first. */
    private void readList(int read) {
        int sequence = sources.source(read);
        int key = table.key(read);
        if (!events.isLossy(key) && installCounts[key] == sources.length(sequence)) return;
        var missed = new IntArrayList();
        for (int install = installsAtPoint[read]; install >= 0; install = earlierInstalls[install]) {
            meter.steps(1);
            int writer = sources.owner(install);
            if (install == sources.lastInstall(sequence)) {
                if (isLost(writer, read)) {
                    events.constraints.require(Rule.OBSERVED, read, install, events.point(read), events.loss(writer));
                }
                sequence = sources.parent(sequence);
            } else if (!isLost(writer, read) && (table.ok(writer) || !sources.isDirty(read))) {
                missed.add(install);
            }
        }
        for (int i = 0; i < MISSED_WRITES_MAX && !missed.isEmpty(); i++) missed(read, missed.removeLast());
    }

    private int lastPresent(int from, int read) {
        int install = from;
        while (install >= 0 && isLost(sources.owner(install), read)) {
            meter.steps(1);
            install = earlierInstalls[install];
        }
        return install;
    }

    private void lose(int txn) {
        int loss = events.loss(txn);
        if (events.beforeFinalReads >= 0 && precedes(events.beforeFinalReads, loss)) {
            events.constraints
                    .require(Rule.FINAL, -1, -1)
                    .or(loss, events.beforeFinalReads)
                    .or(events.end, loss);
        }
        if (events.rules.order() != Order.REAL_TIME) return;
        List<Window> windows = events.windowsThatMayUndo(txn);
        Comparator<Integer> byRank = Comparator.comparingInt(event -> ranks[event]);
        int lastEnd = windows.stream()
                .filter(window -> precedes(events.startOf(window), loss))
                .map(events::endOf)
                .max(byRank)
                .orElseThrow();
        if (precedes(loss, lastEnd)) return;
        int nextStart = windows.stream()
                .map(events::startOf)
                .filter(start -> precedes(loss, start))
                .min(byRank)
                .orElse(-1);
        events.constraints
                .require(Rule.WINDOW, -1, -1)
                .or(loss, lastEnd)
                .or(nextStart, loss)
                .or(events.end, loss);
    }

    boolean precedes(int event, int other) {
        return ranks[event] < ranks[other];
    }

    boolean commits(int txn) {
        return sources.mayCommit(txn) && precedes(txn, events.end);
    }

    /** Returns whether the transaction is lost by the time of a read that has an event. */
    boolean isLost(int txn, int read) {
        return events.loss(txn) >= 0 && precedes(events.loss(txn), events.point(read));
    }

    /** Returns the transactions that commit, in their order. */
    int[] commits() {
        return Arrays.stream(order)
                .filter(event -> event < table.size() && commits(event))
                .toArray();
    }

    /** Returns the install that a register's read observes in this order, or -1. */
    int observed(int read) {
        return sources.source(read) == ReadSources.AMBIGUOUS ? observedInstalls[read] : sources.source(read);
    }

    /** Returns the first install of the read's key after the read's point, or -1. */
    int firstUnseen(int read) {
        int last = events.point(read) < 0 ? sources.lastObserved(read) : installsAtPoint[read];
        return last < 0 ? firstInstalls[table.key(read)] : laterInstalls[last];
    }

    /** Returns the order as times, with a commit or a loss at an odd time and a read at an even one. */
    OrderCertificate certificate() {
        int[] commits = new int[table.size()];
        int[] losses = new int[table.size()];
        int[] snapshots = new int[table.size()];
        int[] points = IntColumns.none(table.micros());
        Arrays.setAll(commits, txn -> commits(txn) ? 2 * ranks[txn] + 1 : OrderCertificate.NEVER);
        Arrays.setAll(snapshots, txn -> commits(txn) ? 2 * ranks[events.start(txn)] : OrderCertificate.NEVER);
        Arrays.setAll(
                losses,
                txn -> events.loss(txn) >= 0 && precedes(events.loss(txn), events.end)
                        ? 2 * ranks[events.loss(txn)] + 1
                        : OrderCertificate.NEVER);
        for (int read = 0; read < points.length; read++) {
            if (!sources.isExternal(read) || !commits(sources.owner(read))) continue;
            int observed = sources.lastObserved(read);
            points[read] = events.point(read) >= 0
                    ? 2 * ranks[events.point(read)]
                    : observed < 0 ? 0 : commits[sources.owner(observed)] + 1;
        }
        return new OrderCertificate(2 * order.length + 2, commits, snapshots, losses, points);
    }
}
