package io.minos.checker.internal.txn;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.Recording;
import io.minos.checker.interop.Transactions;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.Options;
import io.minos.checker.txn.Phenomenon;
import io.minos.checker.txn.TxnAnalysis;
import io.minos.checker.txn.TxnAnomaly;
import io.minos.checker.txn.TxnReport;
import io.minos.checker.txn.Txns;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Transactions that were not recorded by us, held against the consistency model that their store promises. */
public final class TxnsCheck implements Check {
    /**
     * Models that order each key by itself: first by process, then by real time. Each is paired with what remains without that
     * order. Of one list, the first model that is guaranteed includes the other.
     */
    private static final List<List<Map.Entry<ConsistencyModel, ConsistencyModel>>> WITH_ORDER = List.of(
            List.of(Map.entry(ConsistencyModel.STRONG_SESSION_SERIALIZABLE, ConsistencyModel.SERIALIZABLE),
                    Map.entry(ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION, ConsistencyModel.SNAPSHOT_ISOLATION)),
            List.of(Map.entry(ConsistencyModel.STRICT_SERIALIZABLE, ConsistencyModel.STRONG_SESSION_SERIALIZABLE),
                    Map.entry(ConsistencyModel.STRONG_SNAPSHOT_ISOLATION, ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION)));

    private static final int EXCUSABLE_MAX = 10_000;

    private final String name;
    private final Txns txns;
    private final List<ConsistencyModel> promised;
    private final @Nullable Recording recording;

    /** Against strict serializability. @param name of the model: {@code list-append} */
    public TxnsCheck(String name, Txns txns) {
        this(name, txns, ConsistencyModel.STRICT_SERIALIZABLE);
    }

    public TxnsCheck(String name, Txns txns, ConsistencyModel promised) {
        this(name, txns, List.of(promised), null);
    }

    /** Against all of these models. @throws HarnessFailure one line with the place of an operation that is no such transaction */
    public TxnsCheck(String name, Recording recording, Transactions.Kind kind, List<ConsistencyModel> promised) {
        this(name, Transactions.of(recording, kind), promised, recording);
    }

    private TxnsCheck(String name, Txns txns, List<ConsistencyModel> promised, @Nullable Recording recording) {
        this.name = name;
        this.txns = txns;
        this.promised = promised;
        this.recording = recording;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        String models = promised.stream().map(Object::toString).collect(Collectors.joining(" and "));
        Ruling ruling = new Ruling(name, "The transactions' reads and writes are consistent with a store that is " + models + ".", history);
        TxnReport report = Guarantees.of(history).allowsExcuses() ? explainAll(budget, ruling)
                : TxnAnalysis.of(txns, Options.NOTHING_GRANTED, budget);
        SerializableTxn.tell(report, ruling);
        List<TxnAnomaly> breaches = report.anomalies().stream().filter(anomaly -> forbidden(anomaly.kind())).toList();
        breaches.forEach(breach -> SerializableTxn.tell(breach, ruling));
        if (breaches.isEmpty()) doubtUndecided(report, this::forbidden, ruling);
        if (breaches.isEmpty() && !byOrder(ruling, budget) && recording != null) {
            new ImpossibleReads(recording, forbidden(Phenomenon.G1A), ruling).judge();
            // Elle's table, which the report follows, lets weak levels pass such reads.
            if (ruling.hasAnomalies()) ruling.fact("models", "The store violated " + models + ".");
        }
        String allowed = report.anomalies().stream().map(TxnAnomaly::kind).filter(kind -> !forbidden(kind)).map(Object::toString).distinct().collect(Collectors.joining(", "));
        String dependencies = Quantity.of(report.transactions(), "transaction") + ", " + models;
        return ruling.result(dependencies + (allowed.isEmpty() ? "" : ", which allows the observed " + allowed));
    }

    /** Only an anomaly that is explained can be compared with the faults that may excuse it. */
    private TxnReport explainAll(Budget budget, Ruling ruling) {
        TxnReport report = TxnAnalysis.of(txns, Options.NOTHING_GRANTED, budget, EXCUSABLE_MAX);
        report.counts().forEach((kind, count) -> {
            if (count >= EXCUSABLE_MAX && forbidden(kind)) {
                ruling.unfinished("only the first " + EXCUSABLE_MAX + " anomalies of the kind " + kind + " were examined");
            }
        });
        return report;
    }

    /** Cycles that the model allows were found, and a forbidden one may be hidden among them. */
    private static void doubtUndecided(TxnReport report, Predicate<Phenomenon> forbidden, Ruling ruling) {
        report.undecided().stream().filter(forbidden).findFirst().ifPresent(kind ->
                ruling.doubt("the search for cycles of the kind " + kind + " reached its limit of steps"));
    }

    private boolean forbidden(Phenomenon phenomenon) {
        return promised.stream().anyMatch(model -> model.forbids(phenomenon));
    }

    /**
     * In which order a register was written may follow only from the promise that each process, or everybody, sees it change in that order.
     * What contradicts the order contradicts the promise, and nothing weaker.
     *
     * @return whether it found a violation
     */
    private boolean byOrder(Ruling ruling, Budget budget) {
        List<Map.Entry<ConsistencyModel, ConsistencyModel>> guaranteed = WITH_ORDER.stream().flatMap(models -> models.stream()
                .filter(model -> promised.stream().anyMatch(one -> one.contains(model.getKey()))).limit(1)).toList();
        for (Map.Entry<ConsistencyModel, ConsistencyModel> model : guaranteed) {
            TxnReport report = TxnAnalysis.of(txns, model.getKey().grants(), budget);
            List<TxnAnomaly> found = breaches(report, model.getKey());
            found.forEach(breach -> SerializableTxn.tell(breach, ruling));
            if (found.isEmpty()) {
                if (!report.finished()) ruling.unfinished(report.doubts().get(report.doubts().size() - 1));
                doubtUndecided(report, model.getKey()::forbids, ruling);
                continue;
            }
            ruling.fact("models", "The store violated " + model.getKey() + "; this does not rule out " + model.getValue() + ".");
            return true;
        }
        return false;
    }

    private static List<TxnAnomaly> breaches(TxnReport report, ConsistencyModel model) {
        return report.anomalies().stream().filter(anomaly -> model.forbids(anomaly.kind())).toList();
    }
}
