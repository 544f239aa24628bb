package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * What each read must see in a candidate order, at the levels without snapshots: the transactions that its node
 * reaches in this graph. Only a stale read, which misses a write that commits before its own transaction, can violate
 * the level. 64 stale reads share one pass over the part of the graph between them and the writes that they miss.
 */
final class VisibilityGraph {
    /** The tag of a node is its transaction, one of these, or {@code AMBIGUOUS_READ - read}. */
    private static final int PLAIN = -1;

    private static final int EARLIER_WRITERS = -2;
    private static final int AMBIGUOUS_READ = -3;

    private final OrderEvents events;
    private final OrderReplay replay;
    private final TxnTable table;
    private final ReadSources sources;
    private final StepMeter meter;
    private final boolean transitive;
    /** A node's edges lead to lower nodes. */
    private final IntArrayList firstEdges = new IntArrayList();

    private final IntArrayList edges = new IntArrayList();
    private final IntArrayList tags = new IntArrayList();
    private final int[] txnNodes;
    private final int[] sessionNodes;
    private final BitSet joined = new BitSet();
    private final int[] sequenceNodes;
    private final int[] writerNodes;
    private final IntArrayList staleReads = new IntArrayList();
    private final IntArrayList staleReadNodes = new IntArrayList();
    private final IntArrayList seen = new IntArrayList();
    private long[] masks = new long[0];
    private int[] arrivals = new int[0];

    VisibilityGraph(OrderEvents events, OrderReplay replay, StepMeter meter) {
        this.events = events;
        this.replay = replay;
        this.table = events.table;
        this.sources = events.sources;
        this.meter = meter;
        transitive = events.rules.reads() == Reads.CAUSAL;
        txnNodes = IntColumns.none(table.size());
        sessionNodes = IntColumns.none(table.size());
        sequenceNodes = IntColumns.none(sources.sequences());
        writerNodes = IntColumns.none(table.keyCount());
    }

    /** Adds a constraint for each read that misses a write which it must see. */
    void check() {
        for (int txn : replay.commits()) add(txn);
        firstEdges.add(edges.size());
        masks = new long[tags.size()];
        arrivals = IntColumns.none(tags.size());
        long[] readsOfKey = new long[table.keyCount()];
        for (int first = 0; first < staleReads.size(); first += Long.SIZE) {
            checkBatch(first, Math.min(Long.SIZE, staleReads.size() - first), readsOfKey);
        }
    }

    private int node(int tag, int one, int other) {
        firstEdges.add(edges.size());
        if (one >= 0) edges.add(one);
        if (other >= 0) edges.add(other);
        return IntColumns.append(tags, tag);
    }

    private int nodeOfSeen(int tag) {
        int node = node(tag, -1, -1);
        for (int i = 0; i < seen.size(); i++) if (seen.get(i) >= 0) edges.add(seen.get(i));
        return node;
    }

    private void add(int txn) {
        meter.steps(8);
        seen.clear();
        boolean monotonic = events.rules.reads() == Reads.MONOTONIC;
        int firstStale = staleReads.size();
        int sight = -1;
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            if (events.rules.writersConflict() && sources.isInstall(micro)) seen.add(writerNodes[table.key(micro)]);
            if (!sources.isExternal(micro)) continue;
            int unseen = replay.firstUnseen(micro);
            if (unseen >= 0 && replay.precedes(sources.owner(unseen), txn)) {
                staleReads.add(micro);
                if (monotonic) {
                    seen.add(sight);
                    sight = nodeOfSeen(PLAIN);
                    seen.clear();
                    staleReadNodes.add(sight);
                }
            }
            seen.add(observedNode(micro));
        }
        int session = monotonic || events.predecessor(txn) < 0 ? -1 : sessionNode(events.predecessor(txn));
        seen.add(session);
        txnNodes[txn] = transitive ? nodeOfSeen(txn) : node(txn, -1, -1);
        if (!monotonic && firstStale < staleReads.size()) sight = transitive ? txnNodes[txn] : nodeOfSeen(PLAIN);
        while (staleReadNodes.size() < staleReads.size()) staleReadNodes.add(sight);
        sessionNodes[txn] = transitive || session < 0 ? txnNodes[txn] : node(PLAIN, txnNodes[txn], session);
        for (int micro = table.firstMicro(txn);
                events.rules.writersConflict() && micro < table.endMicro(txn);
                micro++) {
            if (!sources.isInstall(micro)) continue;
            writerNodes[table.key(micro)] = node(EARLIER_WRITERS, txnNodes[txn], writerNodes[table.key(micro)]);
        }
    }

    private int sessionNode(int predecessor) {
        int node = sessionNodes[predecessor];
        for (int txn = table.sibling(predecessor); txn >= 0 && !joined.get(predecessor); txn = table.sibling(txn)) {
            node = node(PLAIN, node, sessionNodes[txn]);
        }
        joined.set(predecessor);
        sessionNodes[predecessor] = node;
        return node;
    }

    private int observedNode(int read) {
        if (table.kind(read) == Micro.READ_LIST) return sequenceNode(sources.source(read));
        int install = replay.observed(read);
        if (install < 0) return -1;
        int writer = txnNodes[sources.owner(install)];
        return sources.source(read) == ReadSources.AMBIGUOUS ? node(AMBIGUOUS_READ - read, writer, -1) : writer;
    }

    private int sequenceNode(int sequence) {
        var missing = new IntArrayList();
        for (int at = sequence; at != ReadSources.EMPTY && sequenceNodes[at] < 0; at = sources.parent(at)) {
            missing.add(at);
        }
        while (!missing.isEmpty()) {
            int at = missing.removeLast();
            sequenceNodes[at] =
                    node(PLAIN, txnNodes[sources.owner(sources.lastInstall(at))], sequenceNodes[sources.parent(at)]);
        }
        return sequenceNodes[sequence];
    }

    /** Bit i of a node's mask says that the stale read {@code first + i} must see the node. */
    private void checkBatch(int first, int count, long[] readsOfKey) {
        int[] lowest = new int[count];
        int low = Integer.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            int read = staleReads.get(first + i);
            lowest[i] = txnNodes[sources.owner(replay.firstUnseen(read))];
            low = Math.min(low, lowest[i]);
            masks[staleReadNodes.get(first + i)] |= 1L << i;
            readsOfKey[table.key(read)] |= 1L << i;
        }
        int high = staleReadNodes.get(first + count - 1);
        meter.steps(1 + (high - low) / 4);
        for (int node = high; node >= low; node--) {
            long mask = masks[node];
            if (mask == 0) continue;
            masks[node] = 0;
            for (int edge = firstEdges.get(node); edge < firstEdges.get(node + 1); edge++) {
                if (edges.get(edge) >= low) masks[edges.get(edge)] |= mask;
            }
            int txn = tags.get(node);
            if (txn < 0) continue;
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                long hits = mask & readsOfKey[table.key(micro)];
                for (; hits != 0 && sources.isInstall(micro); hits &= hits - 1) {
                    int i = Long.numberOfTrailingZeros(hits);
                    if (sources.owner(staleReads.get(first + i)) == txn) continue;
                    readsOfKey[table.key(micro)] &= ~(1L << i);
                    if (node >= lowest[i]) {
                        requireSeeing(staleReads.get(first + i), staleReadNodes.get(first + i), micro);
                    }
                }
            }
        }
        for (int i = 0; i < count; i++) {
            readsOfKey[table.key(staleReads.get(first + i))] = 0;
            masks[staleReadNodes.get(first + i)] = 0;
        }
    }

    /** The read must see the install, unless a part of the path between them is different in another order. */
    private void requireSeeing(int read, int start, int install) {
        int writer = sources.owner(install);
        OrderConstraints constraint = events.requireIfCommitted(Rule.MUST_SEE, read, install);
        int observed = sources.lastObserved(read);
        constraint.or(
                writer, events.point(read) >= 0 ? events.point(read) : observed < 0 ? -1 : sources.owner(observed));
        List<Integer> through = new ArrayList<>();
        int later = sources.owner(read);
        boolean byWrites = false;
        IntArrayList path = path(start, txnNodes[writer]);
        while (!path.isEmpty()) {
            int tag = tags.get(path.removeLast());
            if (tag <= AMBIGUOUS_READ) unlessOtherSource(AMBIGUOUS_READ - tag, constraint);
            byWrites |= tag == EARLIER_WRITERS;
            if (tag < 0) continue;
            if (byWrites) constraint.or(later, tag);
            if (tag != writer) through.add(tag);
            byWrites = false;
            later = tag;
        }
        constraint.through(through);
    }

    private void unlessOtherSource(int read, OrderConstraints constraint) {
        int point = events.point(read);
        int source = sources.owner(replay.observed(read));
        constraint.or(point, source).or(events.loss(source), point);
        IntArrayList candidates = sources.candidates(read);
        for (int i = 0; i < candidates.size(); i++) {
            int other = sources.owner(candidates.get(i));
            if (replay.precedes(other, source)) constraint.or(source, other);
            else if (replay.precedes(point, other)) constraint.or(other, point);
            else if (other != source) constraint.or(point, events.loss(other));
        }
    }

    /** Returns the nodes of a shortest path, from the target back to the one after the start. */
    private IntArrayList path(int start, int target) {
        var reached = new IntArrayList();
        reached.add(start);
        for (int i = 0; arrivals[target] < 0; i++) {
            int node = reached.get(i);
            for (int edge = firstEdges.get(node); edge < firstEdges.get(node + 1); edge++) {
                if (edges.get(edge) < target || arrivals[edges.get(edge)] >= 0) continue;
                arrivals[edges.get(edge)] = node;
                reached.add(edges.get(edge));
            }
        }
        meter.steps(reached.size());
        var path = new IntArrayList();
        for (int node = target; node != start; node = arrivals[node]) path.add(node);
        while (!reached.isEmpty()) arrivals[reached.removeLast()] = -1;
        return path;
    }
}
