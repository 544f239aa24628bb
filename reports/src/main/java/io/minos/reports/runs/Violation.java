package io.minos.reports.runs;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Exhibit;
import java.util.List;
import java.util.stream.Stream;

/** A promise that one run saw broken, so often in one way; runs are compared by the fingerprint. */
public record Violation(Fingerprint fingerprint, long count, String summary) {
    /** All of a run. An INVALID is never without one, whatever its file leaves out. */
    public static List<Violation> of(Judgement judgement) {
        List<Violation> violations =
                judgement.checks().stream().flatMap(Violation::of).toList();
        return violations.isEmpty() && judgement.verdict() == Verdict.INVALID
                ? List.of(unnamed("judgement", judgement.reason()))
                : violations;
    }

    private static Stream<Violation> of(CheckResult check) {
        if (check.verdict() != Verdict.INVALID) {
            return Stream.empty();
        }
        List<Exhibit> exhibits = Exhibit.of(check);
        return exhibits.isEmpty()
                ? Stream.of(unnamed(check.check(), check.reason()))
                : exhibits.stream()
                        .map(exhibit -> new Violation(
                                exhibit.fingerprint(),
                                exhibit.count(),
                                exhibit.anomaly().summary()));
    }

    private static Violation unnamed(String promise, String reason) {
        return new Violation(new Fingerprint(promise, Fingerprint.NONE, "invalid"), 1, reason);
    }
}
