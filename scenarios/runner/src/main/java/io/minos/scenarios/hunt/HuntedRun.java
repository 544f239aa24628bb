package io.minos.scenarios.hunt;

import io.minos.checker.check.NodeLogs;
import io.minos.checker.check.RecoveryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Exhibit;
import io.minos.reports.runs.Violation;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.CampaignRun;
import io.minos.scenarios.suite.Ending;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a hunt remembers of one run.
 *
 * @param cause what UNKNOWN runs are grouped by: the check that could not decide
 * @param reason why the run is not VALID
 * @param violations the most telling first
 */
record HuntedRun(long seed, Ending ending, String cause, String reason, List<SeenViolation> violations,
        RunFeatures features) {
    /** @param knownBug null if it looks like none that Minos knows */
    record SeenViolation(String fingerprint, String summary, @Nullable KnownBug knownBug) {
        private static final String LOGGED = " logged: ";
        private static final Pattern JSON_MESSAGE = Pattern.compile("\"msg\":\"([^\"]*)");
        /** A summary is cut at a fixed length, which keeps less of a message whose numbers are longer. */
        private static final int MESSAGE_LENGTH_MAX = 120;

        /** Returns what findings are grouped by. Panics share a fingerprint, as do crash loops, so their messages are added. */
        String identity() {
            int logged = summary.indexOf(LOGGED);
            boolean quotesLog = fingerprint.startsWith(NodeLogs.NAME + "/") || fingerprint.startsWith(RecoveryCheck.NAME + "/");
            if (!quotesLog || logged < 0) {
                return fingerprint;
            }
            String line = summary.substring(logged + LOGGED.length());
            Matcher json = JSON_MESSAGE.matcher(line);
            String message = NodeLogs.withoutNumbers(json.find() ? json.group(1) : line);
            return fingerprint + " " + message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
        }
    }

    static HuntedRun judged(long seed, Judgement judgement, RunFeatures features) {
        List<SeenViolation> violations = Violation.of(judgement).stream().map(each -> seen(each, judgement)).toList();
        List<String> order = Exhibit.of(judgement).stream().map(each -> each.fingerprint().toString()).toList();
        Optional<CheckResult> undecided = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.UNKNOWN).findFirst();
        return new HuntedRun(seed, Ending.valueOf(judgement.verdict().name()),
                undecided.map(CheckResult::check).orElse("no check"),
                undecided.map(CheckResult::reason).orElse(judgement.reason()),
                violations.stream().sorted((one, other) -> Integer.compareUnsigned(order.indexOf(one.fingerprint()),
                        order.indexOf(other.fingerprint()))).toList(), features);
    }

    private static SeenViolation seen(Violation violation, Judgement judgement) {
        Optional<Anomaly> shown = Exhibit.of(judgement).stream()
                .filter(each -> each.fingerprint().equals(violation.fingerprint())).findFirst().map(HuntedRun::leastKnown);
        return new SeenViolation(violation.fingerprint().toString(), shown.map(Anomaly::summary).orElse(violation.summary()),
                shown.map(Anomaly::looksLike).orElse(null));
    }

    /** All panics share a fingerprint, so a known one must not stand for another in the same run. */
    private static Anomaly leastKnown(Exhibit exhibit) {
        Anomaly example = exhibit.anomaly();
        return example.looksLike() == null || !example.calls().isEmpty() ? example
                : exhibit.check().anomalies().stream()
                        .filter(other -> other.kind().equals(example.kind()) && other.looksLike() == null)
                        .findFirst().orElse(example);
    }

    /** Returns a run that has no judgement. The campaign still knows the violations of one that was deleted. */
    static HuntedRun unjudged(CampaignRun run, String reason, RunFeatures features) {
        return new HuntedRun(run.seed(), run.ending(), "", reason, run.fingerprints().stream()
                .map(fingerprint -> new SeenViolation(fingerprint, run.sentence(), null)).toList(), features);
    }

    String name() {
        return CampaignRun.drawnName(seed);
    }

    /** Returns the run's directory, seen from the hunt's. */
    String path() {
        return CampaignDirectory.RUNS + "/" + name();
    }

    /** Returns the violations that look like no known bug. */
    List<SeenViolation> unexplained() {
        return violations.stream().filter(violation -> violation.knownBug() == null).toList();
    }

    List<KnownBug> knownBugs() {
        return violations.stream().map(SeenViolation::knownBug).filter(Objects::nonNull).distinct().toList();
    }
}
