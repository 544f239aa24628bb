package io.minos.reports.text;

import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.reports.plot.Units;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that the headline of a pass must admit.
 *
 * @param text whole sentences, each with a space before it
 * @param topic names the limit where its text has no room; empty if it is always said in full
 */
public record PassLimit(String text, String topic) {
    public static final String CHANGED_PLAN = "changes of plan";
    public static final String SKIPPED_FAULTS = "skipped faults";
    public static final String LOST_WRITES = "lost writes";
    public static final String EXCUSED_VIOLATIONS = "excused violations";

    public static List<PassLimit> of(Judgement judgement) {
        return Stream.of(
                        new PassLimit(shortfalls(judgement), CHANGED_PLAN),
                        new PassLimit(skippedFaults(judgement), SKIPPED_FAULTS),
                        new PassLimit(weakerPromises(judgement), "weaker guarantees"),
                        new PassLimit(toleratedLosses(judgement), LOST_WRITES),
                        new PassLimit(excusedViolations(judgement), EXCUSED_VIOLATIONS),
                        new PassLimit(skipped(judgement), "skipped checks"),
                        new PassLimit(excusedCrashes(judgement), "excused crashes"),
                        new PassLimit(searchesGaveUp(judgement), "a search that gave up"),
                        new PassLimit(usersCheckers(judgement), "your own checker"))
                .filter(limit -> !limit.text().isEmpty())
                .toList();
    }

    private static String toleratedLosses(Judgement judgement) {
        // Several checks may count the same write.
        long lost = judgement.checksWithLostWrites().stream()
                .mapToLong(CheckResult::lostWriteCount)
                .max()
                .orElse(0);
        return lost == 0
                ? ""
                : " The store lost at least " + Units.count(lost, "write")
                        + " during faults, which these guarantees allow.";
    }

    /** Returns a sentence, with a space before it, that names the weaker guarantees; empty if there are none. */
    public static String weakerPromises(Judgement judgement) {
        Object weaker = judgement.run().get(Judge.WEAKER_PROMISES);
        return weaker == null ? "" : " The store was checked against weaker guarantees: " + weaker + ".";
    }

    private static String excusedViolations(Judgement judgement) {
        if (judgement.run().get(Excuse.EXCUSED_COUNT) instanceof Number count) {
            return " These guarantees excuse " + Units.count(count.longValue(), "violation") + ".";
        }
        // Older results do not have the number.
        return judgement.run().get(Judge.EXCUSED_VIOLATIONS) instanceof Collection<?> checks
                ? " " + Units.count(checks.size(), "check") + " found violations that these guarantees allow."
                : "";
    }

    private static String skippedFaults(Judgement judgement) {
        Object skipped = judgement.run().getOrDefault("faultsLeftOut", "");
        String kinds = skipped instanceof Collection<?> many
                ? many.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : String.valueOf(skipped);
        return kinds.isEmpty() ? "" : " Not injected: " + kinds + ".";
    }

    private static String excusedCrashes(Judgement judgement) {
        int crashes = judgement.checks().stream()
                .filter(check -> check.check().equals(NodeLogs.NAME))
                .mapToInt(check -> check.facts().get(NodeLogs.EXCUSED) instanceof Collection<?> all ? all.size() : 0)
                .sum();
        if (crashes == 0) {
            return "";
        }
        return crashes == 1
                ? " 1 crash of a node is excused by the fault that caused it (see node-logs)."
                : " " + Units.count(crashes)
                        + " crashes of nodes are excused by the faults that caused them (see node-logs).";
    }

    private static String shortfalls(Judgement judgement) {
        return PlanAccount.in(judgement.run())
                .map(account -> new PlanText(account)
                        .shortfalls().stream().map(" "::concat).collect(Collectors.joining()))
                .orElseGet(() -> neverInjected(judgement));
    }

    /** An older run has recorded no more of its plan than this. */
    private static String neverInjected(Judgement judgement) {
        int count = judgement.faults().size() - judgement.injectedFaults().size();
        return count == 0
                ? ""
                : " " + Units.count(count, "optional fault") + (count == 1 ? " was" : " were") + " never injected.";
    }

    private static String searchesGaveUp(Judgement judgement) {
        String checks = judgement.checks().stream()
                .filter(check -> check.whySearchGaveUp().isPresent())
                .map(CheckResult::check)
                .collect(Collectors.joining(", "));
        return checks.isEmpty() ? "" : " The search gave up in " + checks + ", so this pass is no proof.";
    }

    private static String usersCheckers(Judgement judgement) {
        String checks = judgement.checks().stream()
                .filter(check -> check.facts().containsKey(CheckResult.USERS_CHECKER))
                .map(CheckResult::check)
                .collect(Collectors.joining(", "));
        return checks.isEmpty() ? "" : " Your own checker has passed " + checks + ", which is no proof.";
    }

    private static String skipped(Judgement judgement) {
        return judgement.skipped().isEmpty()
                ? ""
                : judgement.skipped().stream()
                        .map(SkippedCheck::check)
                        .collect(Collectors.joining(", ", " Skipped: ", "."));
    }
}
