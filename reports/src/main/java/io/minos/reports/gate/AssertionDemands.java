package io.minos.reports.gate;

import io.minos.checker.measure.assertion.AssertionCheck;
import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a candidate's counted runs have met the assertions that a policy names. */
final class AssertionDemands {
    private static final String ALL = "all";

    private final Set<String> known;
    private final Map<String, Integer> counted;

    private AssertionDemands(CandidateRuns runs) {
        known = runsByMessage(runs.own()).keySet();
        counted = runsByMessage(runs.counted());
    }

    private static Map<String, Integer> runsByMessage(List<WeighedRun> runs) {
        return AssertionCoverage.of(
                        runs.stream().map(run -> run.run().judgement()).toList())
                .runs();
    }

    static List<Finding> findings(List<String> demanded, CandidateRuns runs) {
        var demands = new AssertionDemands(runs);
        return demanded.stream()
                .flatMap(message -> message.equals(ALL) ? demands.all().stream() : Stream.of(demands.one(message)))
                .distinct()
                .toList();
    }

    private List<Finding> all() {
        if (known.isEmpty()) {
            return List.of(finding(ALL, false, "No run reported an assertion to meet. Enable the SDK in the build."));
        }
        List<Finding> unmet = known.stream()
                .map(this::one)
                .filter(each -> each.verdict() != Verdict.VALID)
                .toList();
        return !unmet.isEmpty()
                ? unmet
                : List.of(finding(
                        ALL,
                        true,
                        "The counted runs met every known assertion, of " + Units.count(known.size()) + "."));
    }

    private Finding one(String message) {
        int runs = counted.getOrDefault(message, 0);
        return finding(
                message,
                runs > 0,
                runs > 0
                        ? Units.count(runs, "counted run") + " met it."
                        : known.contains(message)
                                ? "No counted run met it, and the policy demands that one does."
                                : "No run reported a sometimes, reachable or always assertion with exactly this message.");
    }

    private static Finding finding(String subject, boolean isMet, String says) {
        return new Finding(AssertionCheck.NAME, subject, isMet ? Verdict.VALID : Verdict.UNKNOWN, says);
    }
}
