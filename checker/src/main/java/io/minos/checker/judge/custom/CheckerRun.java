package io.minos.checker.judge.custom;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.HistoryChecker;
import io.minos.checker.workload.HistoryChecker.Entry;
import io.minos.checker.workload.HistoryChecker.Violation;
import java.util.List;
import java.util.Locale;

/** Asks a user's checker for violations, and makes sure that it can find any. */
record CheckerRun(HistoryChecker<Object> checker, UserCode code) {
    private static final int MESSAGE_MAX = 1_000;
    private static final int KIND_MAX = 60;
    private static final int OPERATIONS_MAX = 40;

    CheckResult check(List<Entry<CustomAction>> entries, History history, Ruling ruling, Budget budget) {
        var types = new RequestTypes(checker);
        List<Entry<Object>> typed = entries.stream()
                .map(entry -> entry.with(types.of(entry.request()), entry.result()))
                .toList();
        violations(typed).forEach(violation -> report(violation, history, ruling));
        List<String> names =
                entries.stream().map(entry -> entry.request().name()).toList();
        if (entries.stream().noneMatch(Entry::ok)) {
            ruling.doubt("no operation was answered");
        } else if (!ruling.hasAnomalies()
                && Corruptions.of(typed, names)
                        .takeWhile(copy -> budget.lasts())
                        .noneMatch(this::rejects)) {
            ruling.doubt(
                    budget.exhausted()
                            ? "the time ran out before the checker had rejected a corrupted history"
                            : "the checker accepts everything: it also passes the history with changed, repeated and reordered"
                                    + " results");
        }
        ruling.noAnomalyFound();
        ruling.fact(CheckResult.USERS_CHECKER, true);
        return ruling.result(
                "the checker passes " + Quantity.of(entries.size(), "operation") + ", and rejects a corrupted copy");
    }

    private List<Violation> violations(List<Entry<Object>> entries) {
        return code.call(() -> "the history", () -> List.copyOf(checker.check(entries)));
    }

    private boolean rejects(List<Entry<Object>> corrupted) {
        try {
            return !violations(corrupted).isEmpty();
        } catch (UserCode.Defect unreadable) {
            return false; // A checker that only parses the results fails on them too.
        }
    }

    private void report(Violation violation, History history, Ruling ruling) {
        Operation[] operations = violation.operations().stream()
                .limit(OPERATIONS_MAX)
                .map(index -> history.operation(index)
                        .orElseThrow(
                                () -> code.defect("names the operation " + index + ", which is no operation's index")))
                .toArray(Operation[]::new);
        String id = CustomJson.brief(violation.kind(), KIND_MAX)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        if (id.isEmpty()) throw code.defect("reports a violation without a kind");
        var kind = new AnomalyKind(
                id,
                Character.toUpperCase(id.charAt(0)) + id.substring(1).replace('-', ' '),
                "the workload's checker rejects the history",
                "The workload's checker must find no violation.");
        String key = operations.length == 0 ? "" : operations[0].action().firstKey();
        ruling.anomaly(
                kind, CustomJson.brief(violation.message(), MESSAGE_MAX), key.isEmpty() ? null : key, operations);
    }
}
