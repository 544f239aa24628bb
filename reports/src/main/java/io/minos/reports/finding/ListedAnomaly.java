package io.minos.reports.finding;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.measure.liveness.LeakCheck;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Shapes;
import io.minos.checker.verdict.Violations;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.reports.document.Markup;
import io.minos.reports.text.ViolationHeadline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An anomaly of a result, with what grouping needs to know about it.
 *
 * @param kind {@code check/what}
 * @param cause the rule's name, completed by a crash, a leak's figure or the model that a workload has violated
 * @param released the cause as older baselines have it: with any workload's name, and the line that the anomaly quotes
 */
record ListedAnomaly(
        CheckResult check,
        Anomaly anomaly,
        Fingerprint fingerprint,
        String kind,
        CauseRule rule,
        String cause,
        String released) {

    static final long NO_TIME = Long.MAX_VALUE;
    private static final String CRASH = "crash";

    /** Returns the anomalies of a check, the example of each fingerprint first. A log's stay in their order. */
    static List<ListedAnomaly> of(CheckResult check) {
        List<ListedAnomaly> listed = new ArrayList<>();
        Set<Integer> examples = new HashSet<>();
        for (Violations group : check.check().equals(NodeLogs.NAME) ? List.<Violations>of() : check.violations()) {
            listed.add(of(check, check.anomalies().get(group.smallest()), group.fingerprint()));
            examples.add(group.smallest());
        }
        IntStream.range(0, check.anomalies().size())
                .filter(index -> !examples.contains(index))
                .mapToObj(check.anomalies()::get)
                .forEach(anomaly -> listed.add(of(check, anomaly, fingerprint(check, anomaly))));
        return listed;
    }

    /** A result does not store the operation of each anomaly's fingerprint, so this takes the first that fits. */
    private static Fingerprint fingerprint(CheckResult check, Anomaly anomaly) {
        return check.violations().stream()
                .map(Violations::fingerprint)
                .filter(each -> each.what().equals(Objects.requireNonNullElse(anomaly.shape(), anomaly.kind())))
                .findFirst()
                .orElse(new Fingerprint(check.check(), Fingerprint.NONE, anomaly.kind()));
    }

    private static ListedAnomaly of(CheckResult check, Anomaly anomaly, Fingerprint fingerprint) {
        String kind = check.check() + "/" + symptom(anomaly).orElse(fingerprint.what());
        boolean isOutage = check.check().equals(RecoveryCheck.NAME);
        boolean isLogged = isOutage || check.check().equals(NodeLogs.NAME);
        String released = isLogged
                ? CrashText.released(anomaly)
                : check.check().equals(LeakCheck.NAME) ? anomaly.kind().replaceFirst("^leak-", "") : "";
        CauseRule rule = isOutage && !released.isEmpty() ? CauseRule.named(CRASH) : CauseRule.of(kind);
        String detail = anomaly.crash() != null && !released.isEmpty() ? CrashText.identity(anomaly) : released;
        if (rule.isListed() && check.check().startsWith(PlannedWorkloads.CHECK_PREFIX)) {
            released = check.check().substring(PlannedWorkloads.CHECK_PREFIX.length());
            detail = anomaly.kind().equals("nonlinearizable") ? released : "";
        }
        return new ListedAnomaly(check, anomaly, fingerprint, kind, rule, name(rule, detail), name(rule, released));
    }

    private static String name(CauseRule rule, String detail) {
        return Markup.visible(rule.name() + (detail.isEmpty() ? "" : ": " + detail))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static Optional<String> symptom(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.impossible()).map(Impossible::symptom);
    }

    ListedAnomaly causedBy(CauseRule other, String name, String releasedName) {
        return new ListedAnomaly(check, anomaly, fingerprint, kind, other, name, releasedName);
    }

    ListedAnomaly unrecognized() {
        return new ListedAnomaly(check, anomaly.like(null), fingerprint, kind, rule, cause, released);
    }

    /** Returns nothing for an older result, and for an anomaly without a time. */
    Optional<Origin> origin() {
        return Optional.ofNullable(anomaly.prelude()).map(Prelude::origin);
    }

    /** Returns the relaxations that a search has found its key to need; none if there was no search. */
    List<String> relaxations() {
        return origin().map(Origin::relaxations).orElse(List.of());
    }

    /** Returns whether the run's relaxations explain it, although none of them may name it. */
    boolean isUnnamedConsequence() {
        return origin().filter(one -> one.name().equals(Relaxation.NONE)
                        && !one.explanations().isEmpty())
                .isPresent();
    }

    /** Returns the anomaly under its verified name, or else as a symptom. */
    ListedAnomaly relaxed() {
        String name = origin().map(Origin::name).orElse("");
        // An older result has only the relaxations of the key.
        if (name.isEmpty() && !relaxations().isEmpty() && !relaxations().contains(cause)) {
            name = relaxations().get(0);
        }
        if (name.isEmpty()) return this;
        if (name.equals(Relaxation.NONE)) name = Relaxation.isName(cause) ? "linearizability-violation" : cause;
        return name.equals(cause) ? this : causedBy(CauseRule.named(name), name, released);
    }

    /** Returns the families of the faults in a span, the latest first. */
    static List<String> families(Optional<Origin> span) {
        List<String> families = new ArrayList<>();
        span.ifPresent(origin -> origin.suspects().forEach(suspect -> families.add(0, suspect.family())));
        return families;
    }

    /** Returns whether a lost write would look the same. */
    boolean looksLikeLoss() {
        return isAmong(CauseRule.named("LIKE-LOSS").shows())
                && !isNeverAdded()
                && origin().filter(Origin::passing).isEmpty();
    }

    /** Returns whether the pattern lists its kind or its cause. */
    boolean isAmong(Pattern listed) {
        return listed.matcher(kind).matches() || listed.matcher(rule.name()).matches();
    }

    /** Returns whether it shows a sum that no choice among the requested additions gives, so no loss explains it. */
    boolean isNeverAdded() {
        return Shapes.NEVER_ADDED.equals(Objects.requireNonNullElse(anomaly.variant(), anomaly.kind()));
    }

    /** Returns the cause with the beginning of a crash's line, as baselines with facts first had it. */
    String cutCause() {
        return anomaly.crash() != null && cause.contains(": ") ? name(rule, CrashText.cutIdentity(anomaly)) : cause;
    }

    boolean isCrash() {
        return rule.name().equals(CRASH);
    }

    /** Returns when the anomaly was seen, or {@link #NO_TIME}. */
    long seenNanos() {
        return anomaly.prelude() != null
                ? anomaly.prelude().seenNanos()
                : anomaly.calls().stream()
                        .mapToLong(call -> Objects.requireNonNullElse(call.completedNanos(), call.invokedNanos()))
                        .max()
                        .orElse(NO_TIME);
    }

    String title() {
        return rule.name().equals("divergence") && kind.endsWith("/behind")
                ? "members diverge for good"
                : rule.name().equals("missing-key")
                        ? "a read does not find a key whose write was acknowledged"
                        : ViolationHeadline.of(
                                        check,
                                        symptom(anomaly).map(anomaly::shaped).orElse(anomaly))
                                .clause();
    }
}
