package io.minos.checker.txn.isolation;

import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.Footprint;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Guesses a serial order where values repeat, so that each read has many possible sources. Most stores commit their
 * writers in real time, and let readers lag. That is a linearization in which the readers begin earlier, so an engine
 * for linearizability finds it. To find none proves nothing.
 *
 * <p>An action is a transaction. A state has the value of each key, and then each process's last transaction.
 */
record LikelyOrder(TxnTable table, boolean sessions, int width) implements Model<IntBuffer, Integer> {
    private static final int TXNS_MAX = 50_000;
    private static final long INTS_MAX = 1 << 25;
    /** By how many events a reader may lag. A short lag leaves the engine fewer readers to try in each step. */
    private static final long[] LAGS = {128, Integer.MAX_VALUE};

    private static final Footprint READER = new Footprint(List.of(), List.of(), List.of());
    private static final Footprint WRITER = new Footprint(List.of(new Footprint.Fact("", "")), List.of(), List.of());

    static Optional<OrderCertificate> of(TxnTable table, IsolationRules rules, Budget budget) {
        if (rules.reads() == IsolationRules.Reads.DIRTY || !isWorthTrying(table)) return Optional.empty();
        boolean sessions = rules.order() == IsolationRules.Order.SESSION;
        int width = table.keyCount() + (sessions ? table.processCount() : 0);
        for (long lag : rules.order() == IsolationRules.Order.REAL_TIME ? new long[] {0} : LAGS) {
            List<Span<Integer>> spans = new ArrayList<>();
            for (int txn = 0; txn < table.size(); txn++) {
                if (table.failed(txn) || !(table.ok(txn) || table.writes(txn))) continue;
                long start = table.invoked(txn) - (table.writes(txn) || table.isFinalRead(txn) ? 0 : lag);
                spans.add(new Span<>(txn, start, table.completed(txn), txn));
            }
            Budget share = budget.share(8).limited(8 * INTS_MAX / (width + 32));
            Finding finding = new Wgl().check(spans, new LikelyOrder(table, sessions, width), share);
            if (finding instanceof Finding.Linearizable found) return Optional.of(certificate(table, found.order()));
        }
        return Optional.empty();
    }

    /** Returns whether values repeat, in registers whose sessions and final reads agree with real time. */
    private static boolean isWorthTrying(TxnTable table) {
        if (table.size() > TXNS_MAX) return false;
        var written = new PairMap(0);
        boolean repeats = false;
        long lastWrite = Long.MIN_VALUE;
        long firstFinalRead = Long.MAX_VALUE;
        for (int txn = 0; txn < table.size(); txn++) {
            int before = table.predecessor(txn);
            if (table.sibling(txn) >= 0
                    || table.isOutsideSession(txn)
                    || table.completed(txn) <= table.invoked(txn)
                    || (before >= 0 && table.completed(before) >= table.invoked(txn))) {
                return false;
            }
            if (table.isFinalRead(txn)) firstFinalRead = Math.min(firstFinalRead, table.invoked(txn));
            if (table.ok(txn) && table.writes(txn)) lastWrite = Math.max(lastWrite, table.completed(txn));
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                if (table.kind(micro) == Micro.APPEND || table.kind(micro) == Micro.READ_LIST) return false;
                repeats |= table.kind(micro) == Micro.WRITE
                        && table.value(micro) != Txns.NIL
                        && !table.failed(txn)
                        && written.put(table.key(micro), table.value(micro), 0) != PairMap.NONE;
            }
        }
        return repeats && lastWrite < firstFinalRead;
    }

    private static OrderCertificate certificate(TxnTable table, List<Long> order) {
        int[] never = new int[table.size()];
        Arrays.fill(never, OrderCertificate.NEVER);
        var serial = new OrderCertificate(
                2 * order.size() + 2, never.clone(), never.clone(), never, IntColumns.none(table.micros()));
        for (int place = 0; place < order.size(); place++) {
            int txn = order.get(place).intValue();
            serial.snapshots[txn] = 2 * place;
            serial.commits[txn] = 2 * place + 1;
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                if (!table.kind(micro).writes()) serial.points[micro] = 2 * place;
            }
        }
        return serial;
    }

    @Override
    public IntBuffer initial() {
        return IntBuffer.wrap(IntColumns.none(width));
    }

    @Override
    public @Nullable IntBuffer step(IntBuffer state, Integer txn) {
        int session = table.keyCount() + table.process(txn);
        if (sessions && state.get(session) < table.predecessor(txn)) return null;
        int[] next = state.array().clone();
        for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
            if (table.kind(micro).writes()) next[table.key(micro)] = table.value(micro);
            else if ((next[table.key(micro)] == table.value(micro)) != (table.kind(micro) == Micro.READ)) return null;
        }
        if (sessions && table.ok(txn)) next[session] = txn;
        return IntBuffer.wrap(next);
    }

    /** A reader counts as pure although it advances its session, because it never gains by waiting. */
    @Override
    public Footprint footprint(Integer txn) {
        return table.writes(txn) ? WRITER : READER;
    }

    @Override
    public Integer unanswered(Integer txn) {
        return txn;
    }

    @Override
    public String describe(IntBuffer state) {
        return "";
    }

    @Override
    public String describeAction(Integer txn) {
        return "";
    }
}
