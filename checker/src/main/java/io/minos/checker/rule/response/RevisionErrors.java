package io.minos.checker.rule.response;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.List;

/** Checks the responses to compactions. {@link Compactions} checks reads of old revisions. */
final class RevisionErrors {
    private static final String FUTURE = "future-revision";

    private RevisionErrors() {}

    static void check(History history, Ruling ruling) {
        List<Operation> compactions = history.operations(Action.Compact.class);
        for (Operation compaction : compactions) {
            long revision = revision(compaction);
            if (compaction.ok()) {
                compactions.stream()
                        .filter(earlier -> earlier.ok()
                                && earlier.completed() < compaction.index()
                                && revision(earlier) >= revision)
                        .findFirst()
                        .ifPresent(earlier -> wrong(
                                compaction,
                                "succeeded although revision " + revision(earlier) + " was compacted before",
                                ruling,
                                earlier,
                                compaction));
            } else if (FUTURE.equals(compaction.error())
                    && revision <= Told.of(history).newestBefore(compaction.index())) {
                wrong(
                        compaction,
                        "was refused as a future revision, which the store had already reported",
                        ruling,
                        compaction);
            }
        }
    }

    private static long revision(Operation compaction) {
        return ((Action.Compact) compaction.action()).revision();
    }

    private static void wrong(Operation operation, String what, Ruling ruling, Operation... involved) {
        ruling.anomaly(
                "wrong-outcome", "#" + operation.index() + " (" + operation.says() + ") " + what + ".", null, involved);
    }
}
