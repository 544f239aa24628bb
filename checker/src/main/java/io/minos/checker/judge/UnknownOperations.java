package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.PlannedWorkloads;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations that no check consumes. A history with one cannot pass, and one that may have written can explain anything. */
final class UnknownOperations {
    static final String NAME = "operations";
    private static final int KINDS_SHOWN_MAX = 5;

    private UnknownOperations() {}

    /** Returns the results with one that names the unknown operations, and without the violations that those may explain. */
    static List<CheckResult> addTo(List<CheckResult> results, History history) {
        Set<String> checks = results.stream().map(CheckResult::check).collect(Collectors.toSet());
        // A model judges another tool's operations in their own terms, and runs without the check of responses.
        if (!checks.contains(Responses.NAME)) return results;
        List<Operation> unknown = history.operations(Action.Other.class, CustomAction.class).stream()
                .filter(one -> !one.failed()
                        && !(one.action() instanceof CustomAction custom && isJudged(custom, checks, history)))
                .toList();
        if (unknown.isEmpty()) return results;
        String kinds = unknown.stream()
                .map(Operation::f)
                .distinct()
                .limit(KINDS_SHOWN_MAX)
                .collect(Collectors.joining(", "));
        long firstWrite = unknown.stream()
                .filter(one -> one.action() instanceof Action.Other(JsonNode value)
                        && !value.path("readOnly").asBoolean())
                .mapToLong(Operation::index)
                .min()
                .orElse(Long.MAX_VALUE);
        var ruling = new Ruling(NAME, "Every operation is judged by some check.", history);
        ruling.doubt("no check knows " + Quantity.of(unknown.size(), "operation") + " (" + kinds
                + "); use the names of the history format, or give --model");
        return Stream.concat(
                        Stream.of(ruling.result("")),
                        results.stream().map(result -> before(firstWrite, result, history)))
                .toList();
    }

    private static boolean isJudged(CustomAction action, Set<String> checks, History history) {
        return checks.contains(PlannedWorkloads.CHECK_PREFIX + action.workload())
                || history.run().path(PlannedWorkloads.WORKLOADS).has(action.workload());
    }

    /** A crash, an outage or a missing fault does not depend on what was written. */
    private static CheckResult before(long firstWrite, CheckResult result, History history) {
        List<Anomaly> standing = result.anomalies().stream()
                .filter(anomaly -> anomaly.operations().stream()
                        .map(history::operation)
                        .flatMap(Optional::stream)
                        .allMatch(one -> one.completed() < firstWrite))
                .toList();
        if (standing.size() == result.anomalies().size()
                || firstWrite == Long.MAX_VALUE
                || CheckRegistry.isMeasured(result.check())) return result;
        var ruling = new Ruling(result.check(), result.promise(), history);
        standing.forEach(ruling::anomaly);
        ruling.doubt("#" + firstWrite + " ("
                + history.operation(firstWrite).orElseThrow().f() + ") may explain this: " + result.reason());
        return ruling.result("").in(result.millis());
    }
}
