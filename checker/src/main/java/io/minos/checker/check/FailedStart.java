package io.minos.checker.check;

import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Locale;

/**
 * Judges the logs of a cluster that never served. A panic is a bug of the store. An orderly exit with a fatal message is how
 * a store refuses a wrong flag, and a port that is taken is the machine's doing, so neither says anything about the store.
 */
public record FailedStart(Check logs) implements Check {
    @Override
    public String name() {
        return logs.name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult seen = logs.check(history, budget);
        boolean panicked = seen.anomalies().stream()
                .anyMatch(anomaly -> anomaly.kind().equals("panic")
                        || StoreProfile.of(history).logs().crashes().stream()
                                .anyMatch(crash ->
                                        crash.evenAtStart() && crash.message().isSurelyIn(anomaly.summary())));
        boolean portTaken = seen.anomalies().stream()
                .anyMatch(anomaly -> anomaly.summary().toLowerCase(Locale.ROOT).contains("address already in use"));
        if (panicked && !portTaken) {
            return new CheckResult(
                    seen.check(),
                    seen.promise(),
                    Verdict.INVALID,
                    "A node panicked while the cluster started. " + seen.reason(),
                    seen.anomalies(),
                    seen.anomalyCount(),
                    seen.violations(),
                    seen.facts(),
                    seen.millis());
        }
        return new CheckResult(
                seen.check(),
                seen.promise(),
                Verdict.UNKNOWN,
                "the cluster did not start, and no node panicked",
                List.of(),
                0,
                seen.facts(),
                seen.millis());
    }
}
