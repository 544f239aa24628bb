package io.minos.checker.judge;

import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.durability.BallastCheck;
import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Performance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a store did of each kind of operation; watches are not among them, since they last as long as one listens. */
public final class Performances {
    private static final double SECOND = 1e9;
    private static final double TENTHS = 10;

    private Performances() {}

    /** Most frequent first. */
    public static List<Performance> of(History history) {
        long begun = new BallastCheck().concerns(history)
                ? history.phaseIndex("load").orElse(0)
                : 0;
        Map<String, List<Operation>> byKind = history.operations().stream()
                .filter(operation -> operation.index() >= begun)
                .filter(operation -> !operation.f().equals(F.WATCH))
                .collect(Collectors.groupingBy(Operation::f));
        long resumed = history.resumedIndex();
        return byKind.entrySet().stream()
                .map(kind -> of(kind.getKey(), kind.getValue(), resumed))
                .sorted(Comparator.comparingLong(Performance::operations)
                        .reversed()
                        .thenComparing(Performance::f))
                .toList();
    }

    private static Performance of(String f, List<Operation> operations, long resumed) {
        List<Operation> ok = operations.stream().filter(Operation::ok).toList();
        long failed = operations.stream().filter(Operation::failed).count();
        long[] latencies = ok.stream()
                .mapToLong(operation -> operation.completedNanos() - operation.arrivedNanos())
                .sorted()
                .toArray();
        boolean ofLoad = operations.get(0).index() < resumed;
        List<Operation> paced = ok.stream()
                .filter(operation -> !ofLoad || operation.index() < resumed)
                .toList();
        long nanos = paced.stream().mapToLong(Operation::completedNanos).max().orElse(0)
                - operations.get(0).invokedNanos();
        double perSecond = nanos > 0 ? Math.round(paced.size() * SECOND * TENTHS / nanos) / TENTHS : 0;
        return new Performance(
                f,
                operations.size(),
                ok.size(),
                failed,
                operations.size() - ok.size() - failed,
                perSecond,
                Distribution.rank(latencies, 0.5),
                Distribution.rank(latencies, 0.99),
                Distribution.rank(latencies, 1));
    }
}
