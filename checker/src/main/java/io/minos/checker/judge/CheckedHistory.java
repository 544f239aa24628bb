package io.minos.checker.judge;

import io.minos.checker.check.Check;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.finding.known.Circumstances;
import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.finding.relaxation.RelaxationSearch;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EmptiedNodes;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the checks have said of a history.
 *
 * @param main the history without the requests that were held back
 * @param results of the checks that count, in the order of a report
 * @param excused a sentence for each check whose violations a fault excuses
 */
record CheckedHistory(
        History history,
        History main,
        List<CheckResult> results,
        List<SkippedCheck> skipped,
        List<String> excused,
        long excusedCount) {

    /** @param all the result of each check. A pass that has looked at nothing counts as skipped. */
    static CheckedHistory of(
            History history, History main, List<Check> checks, List<CheckResult> all, List<SkippedCheck> notRun) {
        List<CheckResult> counted = new ArrayList<>();
        List<String> excused = new ArrayList<>();
        List<SkippedCheck> skipped = new ArrayList<>(notRun);
        long excusedCount = 0;
        for (int i = 0; i < checks.size(); i++) {
            CheckResult result = all.get(i);
            Optional<String> skipReason = result.verdict() != Verdict.VALID
                    ? Optional.empty()
                    : result.facts().containsKey(Excuse.WHOLLY_EXCUSED)
                            ? Optional.of(result.reason())
                            : checks.get(i).skipReason(history);
            if (result.facts().get(Excuse.EXCUSED) instanceof String sentence) {
                excused.add(result.check() + ": " + sentence);
            }
            if (result.facts().get(Excuse.EXCUSED_COUNT) instanceof Number count) {
                excusedCount += count.longValue();
            }
            List<Object> excuses =
                    result.facts().get(Excuse.FACT) instanceof List<?> granted ? List.copyOf(granted) : List.of();
            skipReason.ifPresentOrElse(
                    why -> skipped.add(new SkippedCheck(result.check(), why, excuses)), () -> counted.add(result));
        }
        // Reports begin with the first violation, which is to be the cause and not what a probe saw of it afterwards.
        counted.sort(Comparator.comparing(result ->
                !result.anomalies().isEmpty() && result.anomalies().get(0).onProbeKey()));
        if (!EmptiedNodes.of(history).isEmpty()) { // That is why the other checks lack a node.
            counted.sort(Comparator.comparing(result -> !result.check().equals(RecoveryCheck.NAME)));
        }
        return new CheckedHistory(history, main, counted, skipped, excused, excusedCount);
    }

    boolean isViolated() {
        return results.stream().anyMatch(result -> result.verdict() == Verdict.INVALID);
    }

    /** Returns the same with what came before each anomaly, and with the known bug that it looks like. */
    CheckedHistory explained(Map<String, Supplier<Stream<String>>> logs) {
        if (results.stream().allMatch(result -> result.anomalies().isEmpty())) return this;
        List<CheckResult> named = known(history)
                .namedIn(Preludes.addedTo(results, history, logs), new Circumstances(() -> history, logs))
                .stream()
                .map(RelaxationSearch::withoutGuesses)
                .toList();
        return new CheckedHistory(history, main, named, skipped, excused, excusedCount);
    }

    private static KnownBugs known(History history) {
        // Reading the profiles takes longer than checking a small history, and none describes a store without a name.
        if (!history.run().has("target") && !history.run().has(StoreProfile.FIELD)) {
            return KnownBugs.among(List.of(), List.of());
        }
        List<String> versions =
                new ArrayList<>(List.of(history.run().path("targetVersion").asText()));
        history.run().path("upgradedTo").forEach(version -> versions.add(version.asText()));
        return KnownBugs.among(
                StoreProfile.of(history)
                        .currentBugs(history.run().path("target").asText()),
                versions);
    }
}
