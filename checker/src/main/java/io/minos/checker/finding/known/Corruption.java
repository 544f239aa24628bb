package io.minos.checker.finding.known;

import io.minos.checker.check.profile.CircumstanceRule;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.Set;

/**
 * How a bug shows that damages one member's data. Such damage violates many checks, in ways that say nothing about its
 * cause. So the bug is recognised only by a telling symptom at a member that has met the circumstance, and only then
 * are later anomalies of keys and revisions taken for its consequences. These may show at any member, whose responses
 * contradict what the damaged one has acknowledged.
 *
 * @param symptoms names of checks, or {@code check/what} for the anomalies of one shape or kind
 */
record Corruption(CircumstanceRule circumstance, Set<String> symptoms) {
    private static final String AUTH = "auth";
    /** The checks that judge keys, values and revisions. */
    private static final Set<String> CONSEQUENCES = Set.of(
            "api",
            "linearizable-register",
            "linearizable-txn",
            "serializable-txn",
            "bank",
            "list-append",
            "counter",
            "long-fork",
            "set",
            "durable-writes",
            "watch",
            "lease",
            "lock",
            "lock-service",
            "election",
            "durability",
            "convergence",
            "hash",
            "revision",
            "serializable-reads",
            "session",
            "compaction",
            "versions",
            "responses",
            "backup");
    /** These order the operations by revision, so they may blame an earlier one whose revision is given out again. */
    private static final Set<String> BY_REVISION = Set.of(
            "api",
            "linearizable-register",
            "linearizable-txn",
            "serializable-txn",
            "serializable-reads",
            "compaction",
            "versions",
            "watch");

    /** Returns whether a damaged member can violate this check. */
    static boolean canViolate(String check) {
        return CONSEQUENCES.contains(check);
    }

    /** Returns whether the run has a symptom. */
    boolean showsIn(List<CheckResult> results, Circumstances run) {
        return results.stream()
                .anyMatch(result ->
                        result.anomalies().stream().anyMatch(anomaly -> isSymptom(result.check(), anomaly, run)));
    }

    /** Returns whether the anomaly is a symptom or a consequence, given that the bug {@linkplain #showsIn shows}. */
    boolean explains(String check, Anomaly anomaly, Circumstances run) {
        // Damaged users and roles explain later decisions, unless a shape points to a bug of their own.
        boolean ofAuth = check.equals(AUTH) && anomaly.shape() == null && symptoms.contains(AUTH + "/unauthorized");
        return isSymptom(check, anomaly, run)
                || (BY_REVISION.contains(check) && run.rewinds(circumstance, anomaly))
                || ((CONSEQUENCES.contains(check) || ofAuth) && run.precedes(circumstance, anomaly));
    }

    private boolean isSymptom(String check, Anomaly anomaly, Circumstances run) {
        return KnownBugs.isAmong(symptoms, check, anomaly) && run.precedesAtSameMember(circumstance, anomaly);
    }
}
