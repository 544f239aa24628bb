package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.txn.isolation.IsolationRules.Order;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderVerifier.KeyStates;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The part of the {@link OrderVerifier} for levels without snapshots: no read precedes a commit that it must see. A
 * set of transactions is a node that is the union of earlier nodes, and 64 commits at a time flow through the nodes.
 */
final class VisibilityVerifier {
    private final TxnTable table;
    private final IsolationRules rules;
    private final OrderCertificate order;
    private final StepMeter meter;
    private final KeyStates states;
    /** By state of a list: the set that its reader must see. */
    private final int[] listNodes;

    private final IntArrayList lefts = new IntArrayList();
    private final IntArrayList rights = new IntArrayList();
    /** By place in the order of commits: the set of that transaction alone, and the end of its nodes. */
    private final IntArrayList singletons = new IntArrayList();

    private final IntArrayList nodeEnds = new IntArrayList();
    /** By read: what it must see. */
    private final int[] sights;

    VisibilityVerifier(
            TxnTable table, IsolationRules rules, OrderCertificate order, KeyStates states, StepMeter meter) {
        this.states = states;
        listNodes = IntColumns.none(states.writes().size());
        this.table = table;
        this.rules = rules;
        this.order = order;
        this.meter = meter;
        sights = IntColumns.none(table.micros());
    }

    void verify(int[] commits, int[] observed) {
        buildSets(commits, observed);
        int[] times = Arrays.stream(commits).map(txn -> order.commits[txn]).toArray();
        // A block of commits matters up to the last transaction that has a read of a key before the key's write in it.
        int[] horizons = new int[commits.length / Long.SIZE + 1];
        int[] earlierWrites = new int[table.micros()];
        int[] writePlaces = new int[table.micros()];
        int[] lastWrites = IntColumns.none(table.keyCount());
        for (int place = 0; place < commits.length; place++) {
            for (int micro = table.firstMicro(commits[place]); micro < table.endMicro(commits[place]); micro++) {
                int write = lastWrites[table.key(micro)];
                if (table.kind(micro).writes()) {
                    boolean sameBlock = write >= 0 && writePlaces[write] / Long.SIZE == place / Long.SIZE;
                    earlierWrites[micro] = sameBlock ? earlierWrites[write] : write;
                    writePlaces[micro] = place;
                    lastWrites[table.key(micro)] = micro;
                }
                for (;
                        sights[micro] >= 0 && write >= 0 && times[writePlaces[write]] > order.points[micro];
                        write = earlierWrites[write]) {
                    horizons[writePlaces[write] / Long.SIZE] = place;
                }
            }
        }
        long[] members = new long[lefts.size()];
        long[] writersOfKey = new long[table.keyCount()];
        for (int first = 0; first < commits.length; first += Long.SIZE) {
            if (horizons[first / Long.SIZE] <= first) continue;
            markWriters(commits, first, writersOfKey, true);
            verifyBlock(commits, times, first, horizons[first / Long.SIZE], members, writersOfKey);
            markWriters(commits, first, writersOfKey, false);
        }
    }

    private int union(int left, int right) {
        if (left < 0 || right < 0 || left == right) return Math.max(left, right);
        rights.add(right);
        return IntColumns.append(lefts, left);
    }

    private void buildSets(int[] commits, int[] observed) {
        int[] brought = new int[table.size()];
        int[] sessions = IntColumns.none(table.size());
        int[] writers = IntColumns.none(table.keyCount());
        for (int txn : commits) {
            int session = -1;
            int before =
                    rules.reads().atLeast(Reads.ATOMIC) && rules.order() != Order.NONE ? table.predecessor(txn) : -1;
            for (; before >= 0; before = table.sibling(before)) session = union(session, sessions[before]);
            int sight = session;
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                int state = observed[micro];
                if (order.points[micro] >= 0) sights[micro] = sight;
                if (rules.writersConflict() && table.kind(micro).writes()) {
                    sight = union(sight, writers[table.key(micro)]);
                }
                if (state < 0) continue;
                sight = union(
                        sight,
                        table.kind(micro) == Micro.READ_LIST
                                ? all(state, brought)
                                : brought[table.owner(states.writes().get(state))]);
            }
            rights.add(-1);
            singletons.add(IntColumns.append(lefts, -1));
            brought[txn] = rules.reads() == Reads.CAUSAL
                    ? union(sight, IntColumns.last(singletons))
                    : IntColumns.last(singletons);
            sessions[txn] = rules.reads() == Reads.CAUSAL ? brought[txn] : union(session, brought[txn]);
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                if (order.points[micro] >= 0 && rules.reads() != Reads.MONOTONIC) sights[micro] = sight;
                if (rules.writersConflict() && table.kind(micro).writes()) {
                    writers[table.key(micro)] = union(writers[table.key(micro)], brought[txn]);
                }
            }
            nodeEnds.add(lefts.size());
        }
    }

    /** Returns the set that a reader of a list must see. */
    private int all(int list, int[] brought) {
        Deque<Integer> open = new ArrayDeque<>();
        for (int state = list;
                state >= 0 && listNodes[state] < 0;
                state = states.befores().get(state)) {
            open.push(state);
        }
        for (int state : open) {
            int before = states.befores().get(state);
            int writer = table.owner(states.writes().get(state));
            listNodes[state] = union(before < 0 ? -1 : listNodes[before], brought[writer]);
        }
        return listNodes[list];
    }

    private void markWriters(int[] commits, int first, long[] writersOfKey, boolean on) {
        for (int place = first; place < Math.min(commits.length, first + Long.SIZE); place++) {
            for (int micro = table.firstMicro(commits[place]); micro < table.endMicro(commits[place]); micro++) {
                if (!table.kind(micro).writes()) continue;
                writersOfKey[table.key(micro)] = on ? writersOfKey[table.key(micro)] | 1L << (place - first) : 0;
            }
        }
    }

    private void verifyBlock(int[] commits, int[] times, int first, int horizon, long[] members, long[] writersOfKey) {
        int low = singletons.get(first);
        int node = low;
        meter.steps((nodeEnds.get(horizon) - low) / 4);
        for (int place = first; place <= horizon; place++) {
            for (; node < nodeEnds.get(place); node++) {
                members[node] = (lefts.get(node) < low ? 0 : members[lefts.get(node)])
                        | (rights.get(node) < low ? 0 : members[rights.get(node)]);
                if (place - first < Long.SIZE && node == singletons.get(place)) members[node] = 1L << (place - first);
            }
            for (int read = table.firstMicro(commits[place]); read < table.endMicro(commits[place]); read++) {
                long mustSee = sights[read] < low ? 0 : members[sights[read]] & writersOfKey[table.key(read)];
                OrderVerifier.check(
                        mustSee == 0
                                || times[first + Long.SIZE - 1 - Long.numberOfLeadingZeros(mustSee)]
                                        < order.points[read],
                        table,
                        commits[place],
                        "misses a write that it must see");
            }
        }
    }
}
