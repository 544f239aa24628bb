package io.minos.reports;

import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.CrashText;
import io.minos.reports.text.PassLimit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The judgement in one breath: the same words in every report and on the terminal.
 *
 * @param sentence one sentence, without the verdict's name, ended by a full stop
 */
public record Headline(Verdict verdict, String sentence) {
    public static Headline of(Judgement judgement) {
        return new Headline(judgement.verdict(), lead(judgement) + rest(judgement));
    }

    /** Returns the beginning of the sentence, which says what happened. */
    public static String lead(Judgement judgement) {
        return switch (judgement.verdict()) {
            case VALID -> valid(judgement) + degradation(judgement);
            case INVALID -> happened(judgement).orElseGet(() -> violated(judgement));
            case UNKNOWN -> unknown(judgement) + degradation(judgement);
        };
    }

    /** Returns what follows the {@link #lead}, with a space before it: the limits of a pass, or what was violated. */
    public static String rest(Judgement judgement) {
        return switch (judgement.verdict()) {
            case VALID -> PassLimit.of(judgement).stream().map(PassLimit::text).collect(Collectors.joining());
            case INVALID -> (happened(judgement).isPresent() ? " " + violated(judgement) : "") + degradation(judgement)
                    + PassLimit.weakerPromises(judgement) + alsoFailed(judgement);
            case UNKNOWN -> "";
        };
    }

    /** {@code VALID: every promise checked held …} */
    public String line() {
        return verdict + ": " + sentence;
    }

    private static String valid(Judgement judgement) {
        int faults = judgement.injectedFaults().size();
        long effective = judgement.faults().stream().filter(Judgement.FaultRecord::effective).count();
        if (faults == 0) {
            return "Every checked guarantee held; " + (new RunFacts(judgement.run(), "").isForeign() ? "the history records no injected fault." : "no fault was injected.");
        }
        if (effective < faults) {
            return "Every checked guarantee held, but only " + effective + " of " + faults + " faults took effect.";
        }
        return faults == 1
                ? "Every checked guarantee held under 1 fault, with evidence that it took effect."
                : "Every checked guarantee held under " + faults + " faults, each with evidence that it took effect.";
    }

    private static String degradation(Judgement judgement) {
        return judgement.availability().degradation().map(" "::concat).orElse("");
    }

    private static Optional<String> happened(Judgement judgement) {
        return Exhibit.first(judgement).map(Exhibit::headline);
    }

    /** Returns sentences, with a space before them, about the failures of Minos in a run that is INVALID all the same. */
    static String alsoFailed(Judgement judgement) {
        return judgement.harnessFailures().isEmpty() ? "" : " Minos itself failed too. " + failures(judgement);
    }

    private static String failures(Judgement judgement) {
        return judgement.harnessFailures().stream().map(Headline::ended).collect(Collectors.joining(" "));
    }

    /** Returns the sentences that name the violated guarantees, and the missed limits apart from them. */
    static String violated(Judgement judgement) {
        Map<Boolean, List<CheckResult>> ofLimits = judgement.checks().stream().filter(c -> c.verdict() == Verdict.INVALID)
                .collect(Collectors.partitioningBy(c -> c.check().equals(AvailabilityCheck.NAME)));
        String missed = ofLimits.get(true).stream().map(check -> "missed its service limits"
                + (check.anomalyCount() == 1 ? "." : " " + check.anomalyCount() + " times.")).collect(Collectors.joining());
        if (missed.isEmpty()) return violated(judgement, ofLimits.get(false));
        return ofLimits.get(false).isEmpty() ? "The store " + missed : violated(judgement, ofLimits.get(false)) + " It also " + missed;
    }

    private static String violated(Judgement judgement, List<CheckResult> broken) {
        return switch (broken.size()) {
            case 0 -> "The store violated a guarantee: " + ended(judgement.reason());
            case 1 -> "The store violated a guarantee, " + broken.get(0).check() + ": " + ended(reason(judgement, broken.get(0)));
            default -> "The store violated " + broken.size() + " of " + judgement.checks().size() + " guarantees: " + broken.stream().map(CheckResult::check).collect(Collectors.joining(", ")) + "."
                    + Exhibit.first(judgement).filter(first -> !isLastingDamage(first.check()))
                            .map(first -> " " + ended(CrashText.summary(first.anomaly()))).orElse("")
                    + broken.stream().filter(Headline::isLastingDamage).findFirst()
                            .map(check -> " " + ended(lastingDamage(judgement, check))).orElse("");
        };
    }

    /** An outage quotes the crash behind it, which the headline may have quoted already. */
    private static String lastingDamage(Judgement judgement, CheckResult check) {
        Optional<String> quoted = Exhibit.first(judgement).filter(first -> !first.check().equals(check))
                .map(first -> CrashText.message(first.anomaly())).filter(message -> !message.isEmpty());
        return check.anomalies().stream().limit(1)
                .filter(outage -> quoted.equals(Optional.of(CrashText.message(outage))))
                .findFirst().map(outage -> (outage.kind().equals("no-writes") ? "The cluster"
                        : String.join(" and ", outage.nodes())) + " stayed down until the end of the run")
                .orElseGet(() -> reason(judgement, check));
    }

    /** A check's reason tells of its first anomaly, and the headline may be of another. */
    private static String reason(Judgement judgement, CheckResult check) {
        Anomaly shown = Exhibit.first(judgement).filter(first -> first.check().equals(check)).map(Exhibit::anomaly)
                .orElse(null);
        if (shown != null && (shown.crash() != null || check.check().equals(RecoveryCheck.NAME))) {
            return CrashText.summary(shown); // The other anomalies of a crash or an outage are the same event again.
        }
        return shown == null || shown.equals(check.anomalies().getFirst()) ? check.reason()
                : shown.summary() + " (and " + (check.anomalyCount() - 1) + " more)";
    }

    /** A cluster that stays down or divided is what an operator needs to hear, whatever else was violated. */
    private static boolean isLastingDamage(CheckResult check) {
        return check.check().equals(RecoveryCheck.NAME) || check.anomalies().stream().limit(1).anyMatch(anomaly -> anomaly.kind().equals("behind"));
    }

    private static String unknown(Judgement judgement) {
        if (judgement.failed()) {
            return "Minos itself failed, so the run says nothing about the store. " + failures(judgement);
        }
        if (judgement.experiment().abort() != null) {
            return ended(judgement.reason());
        }
        return "No violation was found, but there is not enough evidence for a pass: " + ended(judgement.reason());
    }

    static String ended(String sentence) {
        String stripped = sentence.strip();
        return stripped.isEmpty() ? "no reason given." : stripped.endsWith(".") || stripped.endsWith("!") ? stripped : stripped + ".";
    }
}
