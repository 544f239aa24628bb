package io.minos.checker.rule.txn;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.FinalStates;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Transactions;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.Options;
import io.minos.checker.txn.TxnAnalysis;
import io.minos.checker.txn.TxnAnomaly;
import io.minos.checker.txn.TxnReport;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.FoundOrders;
import io.minos.checker.txn.isolation.IsolationSearch;
import io.minos.checker.txn.isolation.TxnTable;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds transactions against isolation levels. The search for an order decides. The analysis of dependencies runs
 * first, because it finds all anomalies that have a well-known pattern, and describes them as Elle does.
 */
public final class TxnsCheck implements Check {
    private static final int EXCUSABLE_MAX = 10_000;
    private static final int HARMLESS_CYCLES_TXNS_MAX = 100_000;
    private static final String MODELS = "models";
    /** The weakest level that each of the search's own kinds of anomaly violates. */
    private static final Map<String, ConsistencyModel> VIOLATED_BY = Map.of("fractured-read", ConsistencyModel.READ_ATOMIC,
            "causality-violation", ConsistencyModel.CAUSAL, "long-fork", ConsistencyModel.PREFIX);

    private final String name;
    private final Txns txns;
    private final Supplier<TxnTable> table;
    private final List<ConsistencyModel> levels;
    private final TxnReduction reduction;

    /** Checks strict serializability. @param name of the model, such as {@code list-append} */
    public TxnsCheck(String name, Txns txns) {
        this(name, txns, ConsistencyModel.STRICT_SERIALIZABLE);
    }

    public TxnsCheck(String name, Txns txns, ConsistencyModel level) {
        this(name, txns, () -> TxnTable.Builder.of(txns, id -> false).build(), List.of(level));
    }

    /** @throws io.minos.checker.history.HarnessFailure one line with the place of an operation that is no such transaction */
    public TxnsCheck(String name, Recording recording, Transactions.Kind kind, List<ConsistencyModel> levels) {
        this(name, Transactions.of(recording, kind), recording.operations().stream().filter(Recorded::finalPhase)
                .map(Recorded::index).collect(Collectors.toSet()),
                !recording.nodes().isEmpty() || recording.format() == Format.MINOS, levels);
    }

    /** @param timed false if the history may be written by hand or merged from logs, so that its order means nothing */
    public TxnsCheck(String name, Txns txns, Set<Long> finalReads, boolean timed, List<ConsistencyModel> levels) {
        this(name, txns, () -> tableOf(txns, finalReads, timed), levels);
    }

    /** @param table the same transactions, with what only the search can use, such as the final reads */
    TxnsCheck(String name, Txns txns, Supplier<TxnTable> table, List<ConsistencyModel> levels) {
        this(name, txns, table, levels, TxnReduction.NONE);
    }

    /** Checks the transactions to which a workload was reduced. */
    public TxnsCheck(String name, Txns txns, Set<Long> finalReads, ConsistencyModel level, TxnReduction reduction) {
        this(name, txns, () -> TxnTable.Builder.of(txns, finalReads::contains).build(), List.of(level), reduction);
    }

    private TxnsCheck(String name, Txns txns, Supplier<TxnTable> table, List<ConsistencyModel> levels,
            TxnReduction reduction) {
        this.reduction = reduction;
        this.name = name;
        this.txns = txns;
        this.table = table;
        this.levels = levels;
    }

    private static TxnTable tableOf(Txns txns, Set<Long> finalReads, boolean timed) {
        TxnTable.Builder table = TxnTable.Builder.of(txns, finalReads::contains);
        if (!timed) table.untimed();
        return table.build();
    }

    /** Returns the check of the same transactions at other levels. */
    public TxnsCheck at(List<ConsistencyModel> others) {
        return new TxnsCheck(name, txns, table, others, reduction);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        LossWindows windows = LossWindows.of(history);
        // At a level that allows missed writes, a long history is one huge component of harmless cycles.
        boolean needsCycles = txns.size() <= HARMLESS_CYCLES_TXNS_MAX || mayBeExcused(history)
                || forbidden(Phenomenon.G_SINGLE);
        if (needsCycles) {
            return judge(history, analyze(history, budget),
                    level -> IsolationSearch.decide(tableIn(history), level, windows, budget));
        }
        // The analysis would take as long as the search, and has nothing to describe after a proof.
        TxnTable all = tableIn(history);
        Map<ConsistencyModel, Decision> decisions = new EnumMap<>(ConsistencyModel.class);
        Function<ConsistencyModel, Decision> search = level ->
                decisions.computeIfAbsent(level, one -> IsolationSearch.decide(all, one, windows, budget));
        boolean proved = all.beginsWithRead()
                && levels.stream().map(reduction::level).map(search).allMatch(Decision.Proved.class::isInstance);
        return judge(history, !proved ? TxnAnalysis.withoutCycles(txns, budget)
                : new TxnReport(List.of(), Map.of(), Set.of(), List.of(), true, all.acknowledged(), 1, Map.of()),
                search);
    }

    private TxnTable tableIn(History history) {
        return table.get().markFinalStates(FinalStates.of(history).reads());
    }

    /** Checks every level. A proof also serves the weaker levels, and a violation the stronger ones. */
    public Map<ConsistencyModel, CheckResult> levels(History history, Budget budget) {
        TxnReport report = analyze(history, budget.share(2));
        TxnTable all = tableIn(history);
        Map<ConsistencyModel, Decision> decisions = new EnumMap<>(ConsistencyModel.class);
        Map<ConsistencyModel, CheckResult> results = new EnumMap<>(ConsistencyModel.class);
        Function<ConsistencyModel, Decision> search = level -> decisions.entrySet().stream()
                .filter(known -> known.getKey().contains(level) && known.getValue() instanceof Decision.Proved proof && proof.lost().isEmpty())
                .map(Map.Entry::getValue).findFirst()
                .orElseGet(() -> IsolationSearch.decide(all, level, LossWindows.of(history), budget.share(4)));
        for (ConsistencyModel level : Stream.of(ConsistencyModel.values()).sorted(Comparator.reverseOrder()).toList()) {
            results.put(level, at(List.of(level)).judge(history, report, one -> {
                decisions.put(one, search.apply(one));
                return decisions.get(one);
            }));
        }
        results.replaceAll((level, result) -> result.verdict() == Verdict.INVALID ? result : results.entrySet().stream()
                .filter(weaker -> level.contains(weaker.getKey()) && weaker.getValue().verdict() == Verdict.INVALID)
                .map(Map.Entry::getValue).findFirst().orElse(result));
        return results;
    }

    /** Returns a few anomalies of each kind that the analysis of dependencies finds, whichever level allows them. */
    public List<Anomaly> patterns(Budget budget) {
        return TxnAnalysis.of(txns, Options.NOTHING_GRANTED, budget).anomalies().stream()
                .map(SerializableTxn::anomalyOf).map(reduction::anomaly).toList();
    }

    /** Only an anomaly that is explained can be compared with the faults that may excuse it. */
    private TxnReport analyze(History history, Budget budget) {
        return mayBeExcused(history) ? TxnAnalysis.of(txns, Options.NOTHING_GRANTED, budget, EXCUSABLE_MAX)
                : TxnAnalysis.of(txns, Options.NOTHING_GRANTED, budget);
    }

    private static boolean mayBeExcused(History history) {
        return !Guarantees.of(history).faults().equals(Guarantees.Coverage.ALL);
    }

    private CheckResult judge(History history, TxnReport report, Function<ConsistencyModel, Decision> search) {
        String models = levels.stream().map(Object::toString).collect(Collectors.joining(" and "));
        var ruling = new Ruling(name, "The transactions' reads and writes are consistent with a store that is " + models + ".", history);
        String subject = Quantity.of(report.transactions(), "transaction") + ", " + models;
        // A loss may explain what the analysis finds, and only the search knows.
        boolean mayLose = !LossWindows.of(history).isEmpty();
        boolean describable = !mayLose && report.counts().keySet().stream().anyMatch(this::forbidden);
        // The analysis takes a read of a write for a sign that the write committed, which a dirty read is not.
        if (describable && levels.stream().allMatch(level -> level.forbids(Phenomenon.G1A))) return described(report, history, ruling);
        boolean proved = true;
        boolean lost = false;
        for (ConsistencyModel level : levels.stream().map(reduction::level).toList()) {
            Decision decision = search.apply(level);
            if (describable && !(decision instanceof Decision.Proved)) return described(report, history, ruling);
            if (decision instanceof Decision.Refuted refuted) {
                ruling.anomaly(reduction.anomaly(refuted.anomaly()));
                // The search shows one contradiction, and a fault outside the guarantees may have caused just that one.
                if (level.forbids(Phenomenon.G1A) && mayBeExcused(history) && !ViolationExcuses.of(history).isOutOfReach(reduction.anomaly(refuted.anomaly()))) {
                    forbiddenIn(report).filter(ViolationExcuses.of(history)::isOutOfReach).forEach(ruling::anomaly);
                }
                SerializableTxn.tell(report, true, reduction, ruling);
                if (reduction == TxnReduction.NONE) {
                    ruling.fact(MODELS, modelsAfter(report, refuted.anomaly().kind(), level));
                }
                return ruling.result("");
            } else if (decision instanceof Decision.Proved proof) {
                FoundOrders.keep(history, name, List.of(proof));
                ruling.lost(proof.lost());
                lost |= !proof.lost().isEmpty();
            } else if (decision instanceof Decision.Undecided undecided) {
                proved = false;
                fallBack(report, level, mayLose, undecided.reason(), ruling);
            }
        }
        SerializableTxn.tell(report, !lost && !describable, reduction, ruling);
        if (!proved) return ruling.result(subject);
        ruling.proved();
        if (lost) return ruling.result(subject + ", with losses that the faults explain");
        // The order shows that the levels allow whatever the analysis found.
        String allowed = report.anomalies().stream().filter(anomaly -> !anomaly.byRevisions()).map(TxnAnomaly::kind)
                .filter(kind -> !forbidden(kind)).map(kind -> reduction.kind(kind.toString())).distinct()
                .collect(Collectors.joining(", "));
        return ruling.result(subject + (allowed.isEmpty() ? "" : ", which allows the observed " + allowed));
    }

    /** Says which levels the search's anomaly and those of the analysis rule out together. */
    private static String modelsAfter(TxnReport report, String kind, ConsistencyModel level) {
        return Stream.of(Phenomenon.values()).filter(one -> one.toString().equals(kind) && level.forbids(one)).findFirst().map(found -> {
            Map<Phenomenon, Long> counts = new EnumMap<>(Map.of(found, 1L));
            counts.putAll(report.counts());
            return new TxnReport(List.of(), counts, counts.keySet(), List.of(), true, 0, 0, Map.of()).models();
        }).orElse("The store violated " + Stream.ofNullable(VIOLATED_BY.get(kind)).filter(level::contains).findFirst().orElse(level) + ".");
    }

    private Stream<Anomaly> forbiddenIn(TxnReport report) {
        return report.anomalies().stream().filter(anomaly -> forbidden(anomaly.kind())).map(SerializableTxn::anomalyOf)
                .map(reduction::anomaly);
    }

    private CheckResult described(TxnReport report, History history, Ruling ruling) {
        SerializableTxn.doubt(report, ruling);
        SerializableTxn.tell(report, true, reduction, ruling);
        forbiddenIn(report).forEach(ruling::anomaly);
        return ruling.result("");
    }

    /** Without a decision, the absence of cycles is a pass only at a level that cycles define. */
    private static void fallBack(TxnReport report, ConsistencyModel level, boolean mayLose, String reason, Ruling ruling) {
        boolean decisive = !mayLose && level.forbids(Phenomenon.G_SINGLE) && report.doubts().isEmpty();
        if (!decisive && report.finished() && !report.doubts().contains(reason)) ruling.unfinished(reason);
        SerializableTxn.doubt(report, ruling);
        report.undecided().stream().filter(level::forbids).findFirst().ifPresent(kind ->
                ruling.doubt("the search for " + kind + " cycles gave up, so there may be one"));
        ruling.searchGaveUp(reason);
    }

    private boolean forbidden(Phenomenon phenomenon) {
        return levels.stream().anyMatch(level -> reduction.level(level).forbids(phenomenon));
    }
}
