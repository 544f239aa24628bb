package io.minos.checker.judge.levels;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.listappend.ListAppendCheck;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The anomalies by which Kleppmann's Hermitage tells isolation levels apart, and the SQL standard's P2. */
public enum IsolationAnomaly {
    G0("G0", "dirty write", ConsistencyModel.READ_UNCOMMITTED),
    G1A("G1a", "aborted read", ConsistencyModel.READ_COMMITTED),
    G1B("G1b", "intermediate read", ConsistencyModel.READ_COMMITTED),
    G1C("G1c", "circular information flow", ConsistencyModel.READ_COMMITTED),
    OTV("OTV", "observed transaction vanishes", ConsistencyModel.MONOTONIC_ATOMIC_VIEW),
    P2("P2", "non-repeatable read", ConsistencyModel.READ_ATOMIC),
    PMP("PMP", "phantom", ConsistencyModel.READ_ATOMIC),
    P4("P4", "lost update", ConsistencyModel.CURSOR_STABILITY),
    G_SINGLE("G-single", "read skew", ConsistencyModel.CONSISTENT_VIEW),
    G2_ITEM("G2-item", "write skew", ConsistencyModel.REPEATABLE_READ),
    G2("G2", "write skew on a predicate", ConsistencyModel.SERIALIZABLE);

    private final String label;
    private final String commonName;
    private final ConsistencyModel forbiddenBy;

    IsolationAnomaly(String label, String commonName, ConsistencyModel forbiddenBy) {
        this.label = label;
        this.commonName = commonName;
        this.forbiddenBy = forbiddenBy;
    }

    public String commonName() {
        return commonName;
    }

    /** Returns whether transactions of these models of {@link LevelTable} can show the anomaly. */
    public boolean canShowIn(List<String> models) {
        return switch (this) {
            case PMP, G2 -> models.contains(LevelTable.PREDICATES);
            case OTV, P2 -> models.contains(LevelTable.LISTS);
            case G0, G1B, P4, G2_ITEM -> models.contains(LevelTable.LISTS) || models.contains(LevelTable.REGISTERS);
            default -> !models.isEmpty();
        };
    }

    /**
     * Returns the smallest known example of each anomaly that the run shows. A pattern counts only if the table says
     * that its level is violated, since a rollback or an allowed loss can leave the same pattern.
     */
    public static Map<IsolationAnomaly, Anomaly> examples(
            History run, Collection<TxnsCheck> checks, LevelTable table, Budget budget) {
        Map<IsolationAnomaly, Anomaly> examples = new EnumMap<>(IsolationAnomaly.class);
        BiConsumer<String, List<Anomaly>> offer =
                (check, found) -> found.forEach(anomaly -> classify(anomaly.kind(), check)
                        .ifPresent(kind -> examples.merge(
                                kind,
                                anomaly,
                                BinaryOperator.minBy(Comparator.comparingInt(
                                        one -> one.operations().size())))));
        offer.accept(LevelTable.LISTS, SuccessiveReads.anomalies(ListAppendCheck.transactions(run)));
        checks.forEach(check -> offer.accept(check.name(), check.patterns(budget)));
        table.results().values().forEach(result -> offer.accept(result.check(), result.anomalies()));
        examples.keySet().removeIf(kind -> !table.with(Verdict.INVALID).contains(kind.forbiddenBy));
        return examples;
    }

    private static Optional<IsolationAnomaly> classify(String kind, String check) {
        return switch (kind) {
            case "not-rolled-back" -> Optional.of(G1A);
            case "lost-update" -> Optional.of(P4);
            case "fractured-read", "causality-violation" -> Optional.of(G_SINGLE);
            case "G-nonadjacent", "long-fork" -> Optional.of(check.equals(LevelTable.PREDICATES) ? G2 : G2_ITEM);
            default -> Stream.of(values()).filter(one -> one.label.equals(kind)).findFirst();
        };
    }

    @Override
    public String toString() {
        return label;
    }
}
