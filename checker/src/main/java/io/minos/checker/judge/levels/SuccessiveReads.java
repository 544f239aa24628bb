package io.minos.checker.judge.levels;

import io.minos.checker.history.ObjectAction.Elements;
import io.minos.checker.history.ObjectAction.ListOp;
import io.minos.checker.history.ObjectAction.ListTxn;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.verdict.Anomaly;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Compares each read of a list with the earlier reads of its transaction, to find OTV and P2. The search for an order
 * stops at a level's first contradiction, so a dirty read would hide these two.
 */
final class SuccessiveReads {
    private final Map<ListOp, Performed> writers = new HashMap<>();
    private final Map<IsolationAnomaly, Anomaly> found = new EnumMap<>(IsolationAnomaly.class);

    private SuccessiveReads() {}

    /** Returns the first example of each of the two anomalies. */
    static List<Anomaly> anomalies(List<Performed> transactions) {
        var reads = new SuccessiveReads();
        List<Performed> committed =
                transactions.stream().filter(one -> one.operation().ok()).toList();
        committed.forEach(txn -> appends(txn).forEach(append -> reads.writers.put(append, txn)));
        committed.stream().filter(txn -> !txn.isFinalRead()).forEach(reads::compare);
        return List.copyOf(reads.found.values());
    }

    private static Stream<ListOp> appends(Performed txn) {
        return ((ListTxn) txn.action()).ops().stream().filter(op -> !op.isRead());
    }

    private void compare(Performed reader) {
        var txn = (ListTxn) reader.action();
        long id = reader.operation().index();
        Iterator<Elements> lists =
                Objects.requireNonNullElse(txn.lists(), List.<Elements>of()).iterator();
        Map<String, Elements> firstReads = new HashMap<>();
        // Each append that the transaction must see by now, with the observed append of the same writer.
        Map<ListOp, ListOp> mustSee = new LinkedHashMap<>();
        for (ListOp read : txn.ops()) {
            if (!read.isRead() || !lists.hasNext()) {
                continue;
            }
            Elements list = lists.next();
            List<ListOp> shown = ofOthers(txn, read.key(), list);
            Elements first = firstReads.putIfAbsent(read.key(), list);
            if (first != null && !ofOthers(txn, read.key(), first).equals(shown)) {
                add(
                        IsolationAnomaly.P2,
                        "T1 read " + read.key() + " as " + first + ", and then as " + list
                                + ", which its own appends do not explain.",
                        List.of(id));
            }
            mustSee.forEach((missed, seen) -> {
                if (missed.key().equals(read.key()) && !shown.contains(missed)) {
                    long writer = writers.get(seen).operation().index();
                    add(
                            IsolationAnomaly.OTV,
                            "T1 saw " + seen.append() + " in " + seen.key()
                                    + ", and then missed " + missed.append() + " in " + missed.key()
                                    + ", although T2 appended both.",
                            Stream.of(id, writer).sorted().toList());
                }
            });
            shown.stream()
                    .filter(writers::containsKey)
                    .forEach(seen -> appends(writers.get(seen)).forEach(append -> mustSee.putIfAbsent(append, seen)));
        }
    }

    private static List<ListOp> ofOthers(ListTxn reader, String key, Elements list) {
        return list.elements().stream()
                .map(element -> new ListOp(key, element))
                .filter(append -> !reader.ops().contains(append))
                .toList();
    }

    private void add(IsolationAnomaly kind, String summary, List<Long> operations) {
        found.putIfAbsent(kind, new Anomaly(kind.toString(), summary, null, operations, List.of()));
    }
}
