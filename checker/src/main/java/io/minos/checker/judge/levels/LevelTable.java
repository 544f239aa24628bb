package io.minos.checker.judge.levels;

import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Transactions;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.listappend.ListAppendCheck;
import io.minos.checker.rule.predicate.PredicateCheck;
import io.minos.checker.rule.response.MissingEvidence;
import io.minos.checker.rule.txn.Isolation;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of a history's transactions at every isolation level, in the order of {@link ConsistencyModel}.
 *
 * @param transactions the number of those that committed
 */
public record LevelTable(Map<ConsistencyModel, CheckResult> results, long transactions) {
    public static final String LISTS = "list-append";
    public static final String REGISTERS = "rw-register";
    public static final String PREDICATES = PredicateCheck.NAME;

    private static final BinaryOperator<CheckResult> WORSE =
            BinaryOperator.maxBy(Comparator.comparing(CheckResult::verdict)
                    .thenComparing(result -> !result.proved())
                    .thenComparingLong(CheckResult::lostWriteCount));

    public LevelTable {
        results = new EnumMap<>(results);
        results.replaceAll((level, result) -> MissingEvidence.unlessDecided(result));
        results = Collections.unmodifiableMap(results);
    }

    /** Returns the check of a run's transactions of one model; empty if the run has none. */
    public static Optional<TxnsCheck> transactionsOf(History run, String model) {
        if (model.equals(LISTS)) {
            return new ListAppendCheck().concerns(run) ? Optional.of(ListAppendCheck.of(run)) : Optional.empty();
        } else if (model.equals(PREDICATES)) {
            return new PredicateCheck().concerns(run) ? Optional.of(PredicateCheck.of(run)) : Optional.empty();
        }
        return run.operations(Action.Txn.class).isEmpty() ? Optional.empty() : Optional.of(Isolation.of(run));
    }

    /** Decides the levels of a run of Minos. A level holds if it holds for each of these sets of transactions. */
    public static LevelTable of(History run, List<TxnsCheck> transactions, Budget budget) {
        Map<ConsistencyModel, CheckResult> results = new EnumMap<>(ConsistencyModel.class);
        long committed = 0;
        for (int i = 0; i < transactions.size(); i++) {
            Map<ConsistencyModel, CheckResult> part =
                    transactions.get(i).levels(run, budget.share(transactions.size() - i));
            part.forEach((level, result) -> results.merge(level, result, WORSE));
            committed += committed(part);
        }
        if (run.run().has(HistoryReader.CUT_OFF_LINE)) {
            results.replaceAll((level, result) -> MissingEvidence.cutOff(result));
        }
        return new LevelTable(results, committed);
    }

    /** Decides the levels of another tool's history, which the model has prepared. */
    public static LevelTable of(Recording recording, ModelSpec model, Budget budget) {
        History history = recording.history();
        // The rules that all models share, about malformed responses and missing evidence, hold at every level.
        CheckResult weakest = new ModelSpec(
                        model.model(),
                        model.initial(),
                        List.of(ConsistencyModel.READ_UNCOMMITTED),
                        model.terms(),
                        model.keys(),
                        model.refused())
                .check(recording)
                .check(history, budget.share(2));
        Map<ConsistencyModel, CheckResult> results = new EnumMap<>(ConsistencyModel.class);
        if (weakest.verdict() != Verdict.INVALID) {
            var kind = model.model().equals(LISTS) ? Transactions.Kind.LISTS : Transactions.Kind.REGISTERS;
            results.putAll(new TxnsCheck(model.model(), recording, kind, model.consistency()).levels(history, budget));
        }
        if (weakest.verdict() != Verdict.VALID) {
            Stream.of(ConsistencyModel.values()).forEach(level -> results.merge(level, weakest, WORSE));
        }
        if (recording.isCutOff()) results.replaceAll((level, result) -> MissingEvidence.cutOff(result));
        return new LevelTable(results, committed(results));
    }

    private static long committed(Map<ConsistencyModel, CheckResult> results) {
        return results.get(ConsistencyModel.READ_UNCOMMITTED).facts().get("transactions") instanceof Number count
                ? count.longValue()
                : 0;
    }

    /** Returns the levels that hold and that no other such level includes. */
    public List<ConsistencyModel> strongestSatisfied() {
        return strongestSatisfied(level -> true);
    }

    /** Returns the same among some of the levels. */
    public List<ConsistencyModel> strongestSatisfied(Predicate<ConsistencyModel> among) {
        List<ConsistencyModel> all = with(Verdict.VALID).stream().filter(among).toList();
        return all.stream()
                .filter(level -> all.stream().noneMatch(other -> other != level && other.contains(level)))
                .toList();
    }

    /** Returns the levels that are violated and that include no other such level. */
    public List<ConsistencyModel> weakestViolated() {
        List<ConsistencyModel> all = with(Verdict.INVALID);
        return all.stream()
                .filter(level -> all.stream().noneMatch(other -> other != level && level.contains(other)))
                .toList();
    }

    public List<ConsistencyModel> with(Verdict verdict) {
        return results.entrySet().stream()
                .filter(entry -> entry.getValue().verdict() == verdict)
                .map(Map.Entry::getKey)
                .toList();
    }
}
