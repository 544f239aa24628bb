package io.minos.scenarios.hunt;

import io.minos.checker.internal.logs.NodeLogs;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Exhibit;
import io.minos.reports.runs.Violation;
import io.minos.scenarios.shrink.Symptom;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.CampaignRun;
import io.minos.scenarios.suite.Ending;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a hunt remembers of one run.
 *
 * @param cause what UNKNOWN runs are grouped by: the check that could not decide
 * @param reason why the run is not VALID
 * @param violations the most telling first
 * @param weakerGuarantees how the store's guarantees fall short of the strongest ones; empty if they do not
 * @param excused whether it has violations or lost writes that these guarantees allow
 */
record HuntedRun(long seed, Ending ending, String cause, String reason, List<SeenViolation> violations,
        RunFeatures features, String weakerGuarantees, boolean excused) {
    /** @param knownBug null if it looks like none that Minos knows */
    record SeenViolation(String fingerprint, String summary, @Nullable KnownBug knownBug) {
        /** Returns what findings are grouped by. */
        Symptom symptom() {
            return Symptom.of(Fingerprint.of(fingerprint), summary);
        }
    }

    static HuntedRun judged(long seed, Judgement judgement, RunFeatures features) {
        List<SeenViolation> violations = Violation.of(judgement).stream().flatMap(each -> seen(each, judgement)).toList();
        List<String> order = Exhibit.of(judgement).stream().map(each -> each.fingerprint().toString()).toList();
        Optional<CheckResult> undecided = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.UNKNOWN).findFirst();
        return new HuntedRun(seed, Ending.of(judgement),
                undecided.map(CheckResult::check).orElse("no check"),
                undecided.filter(check -> !judgement.failed()).map(CheckResult::reason).orElse(judgement.reason()),
                violations.stream().sorted((one, other) -> Integer.compareUnsigned(order.indexOf(one.fingerprint()),
                        order.indexOf(other.fingerprint()))).toList(), features,
                String.valueOf(judgement.run().getOrDefault(Judge.WEAKER_PROMISES, "")),
                judgement.run().containsKey(Judge.EXCUSED_VIOLATIONS) || !judgement.checksWithLostWrites().isEmpty());
    }

    private static Stream<SeenViolation> seen(Violation violation, Judgement judgement) {
        String fingerprint = violation.fingerprint().toString();
        return Exhibit.of(judgement).stream().filter(each -> each.fingerprint().equals(violation.fingerprint())).findFirst()
                .map(exhibit -> Symptom.examples(exhibit).stream()
                        // Each line of a stack trace is an anomaly.
                        .limit(Symptom.isStackTrace(exhibit.fingerprint()) ? 1 : Long.MAX_VALUE)
                        .map(example -> new SeenViolation(fingerprint, example.summary(), example.looksLike())))
                .orElseGet(() -> Stream.of(new SeenViolation(fingerprint, violation.summary(), null)));
    }

    /** Returns a run that has no judgement. The campaign still knows the violations of one that was deleted. */
    static HuntedRun unjudged(CampaignRun run, String reason, RunFeatures features) {
        return new HuntedRun(run.seed(), run.ending(), "", reason, run.fingerprints().stream()
                .map(fingerprint -> new SeenViolation(fingerprint, run.sentence(), null)).toList(), features, "", false);
    }

    String name() {
        return CampaignRun.drawnName(seed);
    }

    /** Returns the run's directory, seen from the hunt's. */
    String path() {
        return CampaignDirectory.RUNS + "/" + name();
    }

    /**
     * Returns the violations that look like no known bug. The stack trace of such a crash is left out, because different
     * crashes print the same lines, which would become a finding of their own.
     */
    List<SeenViolation> unexplained() {
        List<SeenViolation> unknown = violations.stream().filter(violation -> violation.knownBug() == null).toList();
        List<SeenViolation> withoutTraces = unknown.stream()
                .filter(violation -> !Symptom.isStackTrace(violation.symptom().fingerprint())).toList();
        return withoutTraces.stream().anyMatch(violation -> violation.symptom().fingerprint().promise().equals(NodeLogs.NAME))
                ? withoutTraces : unknown;
    }

    List<KnownBug> knownBugs() {
        return violations.stream().map(SeenViolation::knownBug).filter(Objects::nonNull).distinct().toList();
    }
}
