package io.minos.reports.gate;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Exhibit;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.Triage;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.runs.Violation;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which violations the waivers of a policy cover on one day. Those of findings form a baseline. */
record Waivers(List<Waiver> all, LocalDate today) {
    static final Waivers NONE = new Waivers(List.of(), LocalDate.MIN);

    Waivers {
        all = all.stream().filter(waiver -> waiver.doubt().isEmpty()).toList();
    }

    /** Returns the fingerprints that are waived neither themselves nor by the findings that they belong to. */
    List<Fingerprint> unwaived(Judgement run, List<Violation> violations, List<RunFinding> findings) {
        Baseline baseline = baseline();
        List<RunFinding.Sign> signs = findings.stream()
                .flatMap(finding -> finding.symptoms().stream())
                .toList();
        List<RunFinding.Sign> open = findings.stream()
                .flatMap(finding -> baseline.unaccepted(finding).stream())
                .toList();
        return violations.stream()
                .filter(violation -> uncovered(run, violation).isPresent())
                .map(Violation::fingerprint)
                .filter(fingerprint -> shows(signs, fingerprint) ? shows(open, fingerprint) : !open.isEmpty())
                .toList();
    }

    private static boolean shows(List<RunFinding.Sign> signs, Fingerprint fingerprint) {
        return signs.stream().anyMatch(sign -> sign.fingerprint().equals(fingerprint.toString()));
    }

    private Baseline baseline() {
        return all.isEmpty()
                ? Baseline.NONE
                : new Baseline(
                        "the waivers",
                        today.toString(),
                        all.stream()
                                .filter(waiver -> !waiver.finding().isEmpty())
                                .map(Waiver::entry)
                                .toList());
    }

    /** Divides the findings of these runs. If there are waivers, a finding is known only as far as they cover it. */
    Triage triage(List<WeighedRun> runs) {
        Map<String, List<RunFinding>> rest = new LinkedHashMap<>();
        Map<String, List<RunFinding>> byFingerprint = new LinkedHashMap<>();
        for (WeighedRun run : runs) {
            Set<String> waived = run.violations().stream()
                    .filter(violation ->
                            uncovered(run.run().judgement(), violation).isEmpty())
                    .map(violation -> violation.fingerprint().toString())
                    .collect(Collectors.toSet());
            for (RunFinding finding : run.findings()) {
                List<RunFinding.Sign> left = finding.symptoms().stream()
                        .filter(sign -> !waived.contains(sign.fingerprint()))
                        .toList();
                (left.isEmpty() ? byFingerprint : rest)
                        .computeIfAbsent(run.run().directory().toString(), first -> new ArrayList<>())
                        .add(
                                left.isEmpty()
                                        ? finding
                                        : new RunFinding(finding.id(), finding.store(), finding.knownBug(), left));
            }
        }
        Triage byId = Triage.of(rest, baseline());
        Stream<Triage.Item> others = Triage.of(byFingerprint, Baseline.NONE).all().stream()
                .filter(item ->
                        byId.all().stream().noneMatch(listed -> listed.id().equals(item.id())))
                .map(item -> new Triage.Item(item.finding(), item.runs(), "Waivers cover each of its violations."));
        // Each waiver's use is reported by itself, so the triage needs no notes on entries.
        return new Triage(
                Baseline.NONE,
                byId.fresh().stream().map(item -> withNearMiss(item, runs)).toList(),
                Stream.concat(byId.known().stream(), others).toList(),
                List.of());
    }

    /** Adds why the waivers that have the finding's fingerprint and a text do not cover it. */
    private Triage.Item withNearMiss(Triage.Item item, List<WeighedRun> runs) {
        for (WeighedRun run : runs) {
            for (Violation violation : run.violations()) {
                if (item.runs().contains(run.run().directory().toString())
                        && item.finding()
                                .fingerprints()
                                .contains(violation.fingerprint().toString())) {
                    String why = uncovered(run.run().judgement(), violation).orElse(violation.summary());
                    if (!why.equals(violation.summary())) {
                        return new Triage.Item(item.finding(), item.runs(), (item.note() + " " + why).strip());
                    }
                }
            }
        }
        return item;
    }

    /** Returns a sentence about what no waiver of its fingerprint covers of a violation; empty if they cover all. */
    Optional<String> uncovered(Judgement run, Violation violation) {
        List<Waiver> inForce = all.stream()
                .filter(waiver -> waiver.fingerprint().equals(violation.fingerprint())
                        && !waiver.until().isBefore(today))
                .toList();
        if (inForce.isEmpty()) {
            return Optional.of(violation.summary());
        }
        if (inForce.stream().anyMatch(waiver -> waiver.matching().isEmpty())) {
            return Optional.empty();
        }
        List<String> summaries = summaries(run, violation);
        Optional<String> unmatched = summaries.stream()
                .filter(summary -> inForce.stream().noneMatch(waiver -> summary.contains(waiver.matching())))
                .findFirst();
        long count = Math.max(
                violation.count(),
                alike(run, violation).stream().mapToLong(Exhibit::count).sum());
        if (unmatched.isEmpty() && summaries.size() < count) {
            return Optional.of("A run's result lists only " + summaries.size() + " of its " + count
                    + " violations, so the others cannot be matched with a waiver's text.");
        }
        return unmatched.map(summary -> "No waiver's text matches this one: " + summary);
    }

    /** Returns whether the waiver is about something that the run shows, whether or not it has expired. */
    static boolean concerns(Waiver waiver, WeighedRun run) {
        if (!waiver.finding().isEmpty()) {
            var alone = new Baseline(waiver.owner(), "", List.of(waiver.entry()));
            return Triage.of(Map.of("", run.findings()), alone).unused().isEmpty();
        }
        return run.violations().stream()
                .anyMatch(violation -> concerns(waiver, run.run().judgement(), violation));
    }

    /** Returns whether the waiver names the fingerprint and some of the violation's text. */
    static boolean concerns(Waiver waiver, Judgement run, Violation violation) {
        return waiver.fingerprint().equals(violation.fingerprint())
                && (waiver.matching().isEmpty()
                        || summaries(run, violation).stream().anyMatch(summary -> summary.contains(waiver.matching())));
    }

    /** A listed anomaly does not name the operation of its fingerprint, so those of all operations are taken together. */
    private static List<Exhibit> alike(Judgement run, Violation violation) {
        return Exhibit.of(run).stream()
                .filter(each -> each.fingerprint()
                                .promise()
                                .equals(violation.fingerprint().promise())
                        && each.fingerprint()
                                .what()
                                .equals(violation.fingerprint().what()))
                .toList();
    }

    private static List<String> summaries(Judgement run, Violation violation) {
        return alike(run, violation).stream()
                .limit(1)
                .flatMap(exhibit -> exhibit.check().anomalies().stream())
                .filter(anomaly -> violation
                        .fingerprint()
                        .what()
                        .equals(Objects.requireNonNullElse(anomaly.shape(), anomaly.kind())))
                .map(Anomaly::summary)
                .toList();
    }
}
