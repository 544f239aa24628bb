package io.minos.reports.gate;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Exhibit;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.runs.Violation;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides which violations the waivers of a policy cover on one day. */
record Waivers(List<Waiver> all, LocalDate today) {
    static final Waivers NONE = new Waivers(List.of(), LocalDate.MIN);

    /** Returns a sentence about what no waiver covers of a run's violation; empty if all of it is waived. */
    Optional<String> uncovered(Judgement run, Violation violation) {
        List<Waiver> inForce = all.stream().filter(waiver -> waiver.fingerprint().equals(violation.fingerprint())
                && !waiver.until().isBefore(today)).toList();
        if (inForce.isEmpty()) {
            return Optional.of(violation.summary());
        }
        if (inForce.stream().anyMatch(waiver -> waiver.matching().isEmpty())) {
            return Optional.empty();
        }
        List<String> summaries = summaries(run, violation);
        Optional<String> unmatched = summaries.stream()
                .filter(summary -> inForce.stream().noneMatch(waiver -> summary.contains(waiver.matching()))).findFirst();
        long count = Math.max(violation.count(), alike(run, violation).stream().mapToLong(Exhibit::count).sum());
        if (unmatched.isEmpty() && summaries.size() < count) {
            return Optional.of("A run's result lists only " + summaries.size() + " of its " + count
                    + " violations, so the others cannot be matched with a waiver's text.");
        }
        return unmatched.map(summary -> "No waiver's text matches this one: " + summary);
    }

    /** Returns whether the waiver is about some of the violation, whether or not it has expired. */
    static boolean concerns(Waiver waiver, Judgement run, Violation violation) {
        return waiver.fingerprint().equals(violation.fingerprint()) && (waiver.matching().isEmpty()
                || summaries(run, violation).stream().anyMatch(summary -> summary.contains(waiver.matching())));
    }

    /** A listed anomaly does not name the operation of its fingerprint, so those of all operations are taken together. */
    private static List<Exhibit> alike(Judgement run, Violation violation) {
        return Exhibit.of(run).stream().filter(each -> each.fingerprint().promise().equals(violation.fingerprint().promise())
                && each.fingerprint().what().equals(violation.fingerprint().what())).toList();
    }

    private static List<String> summaries(Judgement run, Violation violation) {
        return alike(run, violation).stream().limit(1).flatMap(exhibit -> exhibit.check().anomalies().stream())
                .filter(anomaly -> violation.fingerprint().what().equals(Objects.requireNonNullElse(anomaly.shape(), anomaly.kind())))
                .map(Anomaly::summary).toList();
    }
}
