package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;

/**
 * The check of the nodes' logs where some of them are not to be had: it cannot say of all nodes what it says.
 *
 * @param missing what is missing, each in words
 */
public record SeenLogs(Check logs, List<String> missing) implements Check {
    @Override
    public String name() {
        return logs.name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult seen = logs.check(history, budget);
        if (seen.verdict() == Verdict.INVALID) return Ruling.alsoUnknown(seen, String.join(", ", missing));
        String reason = String.join(", ", missing) + (seen.verdict() == Verdict.UNKNOWN ? "" : "; " + seen.reason());
        return new CheckResult(
                seen.check(),
                seen.promise(),
                Verdict.UNKNOWN,
                reason,
                seen.anomalies(),
                seen.anomalyCount(),
                seen.facts(),
                seen.millis());
    }
}
