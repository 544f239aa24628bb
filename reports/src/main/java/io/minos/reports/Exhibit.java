package io.minos.reports;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Violations;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.text.ViolationHeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Violations that most likely have one cause, and the smallest of them to show.
 *
 * @param count of them all
 */
public record Exhibit(CheckResult check, Fingerprint fingerprint, long count, Anomaly anomaly) {
    /** One for each fingerprint, the most telling first, else in the order of the checks. */
    public static List<Exhibit> of(Judgement judgement) {
        return judgement.checks().stream()
                .flatMap(check -> of(check).stream())
                .sorted(Comparator.comparingInt(Exhibit::rank))
                .toList();
    }

    /** Of one check. */
    public static List<Exhibit> of(CheckResult check) {
        Collection<Violations> violations = check.violations().isEmpty() ? byKind(check) : check.violations();
        return violations.stream()
                .map(each -> new Exhibit(
                        check,
                        each.fingerprint(),
                        each.count(),
                        check.anomalies().get(each.smallest())))
                .toList();
    }

    /** That something is lost says most. What has no operations says little by itself; and that no order fits is better told by what else was broken. */
    private int rank() {
        if (fingerprint.what().startsWith("stuck-")) {
            return 0; // Only probes show it, and yet it comes before the crashes that may follow from it.
        }
        if (anomaly.onProbeKey()) {
            return 3;
        }
        if (fingerprint.what().startsWith("lost")) {
            return -1;
        }
        boolean vague =
                check.check().equals("linearizable-txn") || fingerprint.what().equals("nonlinearizable");
        return anomaly.calls().isEmpty() ? 2 : vague ? 1 : 0;
    }

    /** Of a check that did not count them by fingerprint. */
    private static Collection<Violations> byKind(CheckResult check) {
        Map<String, Violations> kinds = new LinkedHashMap<>();
        for (int i = 0; i < check.anomalies().size(); i++) {
            String kind = check.anomalies().get(i).kind();
            Violations first = new Violations(new Fingerprint(check.check(), Fingerprint.NONE, kind), 1, i);
            kinds.merge(kind, first, (had, more) -> new Violations(had.fingerprint(), had.count() + 1, had.smallest()));
        }
        return kinds.values();
    }

    /** A service limit is an objective and no guarantee, and its figures say all. */
    boolean isMissedLimit() {
        return check.check().equals(AvailabilityCheck.NAME);
    }

    /** Returns the sentence that says what went wrong. */
    String headline() {
        return isMissedLimit()
                ? anomaly.summary()
                : ViolationHeadline.of(check, anomaly).sentence();
    }

    /** The operation that was told what cannot be. */
    Optional<Call> culprit() {
        Impossible impossible = anomaly.impossible();
        return impossible == null
                ? Optional.empty()
                : anomaly.calls().stream()
                        .filter(call -> call.index() == impossible.operation())
                        .findFirst();
    }

    /** Returns one for each fingerprint, and the first example of each finding. */
    static List<Exhibit> ofAllFindings(Judgement judgement) {
        List<Exhibit> exhibits = new ArrayList<>(of(judgement));
        for (RunFinding finding : RunFindings.of(judgement)) {
            RunFindings.examples(judgement, finding).stream()
                    .limit(1)
                    .filter(example -> exhibits.stream().noneMatch(exhibit -> exhibit.leads(finding)))
                    .forEach(example -> exhibits.add(new Exhibit(
                            example.check(),
                            example.fingerprint(),
                            exhibits.stream()
                                    .filter(one -> one.fingerprint.equals(example.fingerprint()))
                                    .mapToLong(Exhibit::count)
                                    .max()
                                    .orElse(1),
                            example.anomaly())));
        }
        return exhibits;
    }

    /** Returns the first example of each of these findings, which the console and JUnit date and draw too. */
    static List<Exhibit> leading(List<Exhibit> exhibits, List<Triage.Item> findings) {
        return findings.stream()
                .flatMap(item -> exhibits.stream()
                        .filter(each -> each.leads(item.finding()))
                        .limit(1))
                .distinct()
                .toList();
    }

    private boolean leads(RunFinding finding) {
        return finding.fingerprints().get(0).equals(fingerprint.toString())
                && finding.summary().equals(anomaly.summary());
    }

    /** Returns the exhibit with which reports begin, which is of a new finding if there is one. */
    public static Optional<Exhibit> first(Judgement judgement) {
        List<Exhibit> exhibits = ofAllFindings(judgement);
        return Stream.concat(leading(exhibits, Triage.of(judgement).all()).stream(), exhibits.stream())
                .findFirst();
    }
}
