package io.minos.reports.internal.finding;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.internal.logs.NodeLogs;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Groups the violations of one run into bugs, by the store's known bugs and by the table in {@code causes.txt}. */
public final class RunFindings {

    /** Two checks see one event within this time. */
    private static final long NEAR_NANOS = Duration.ofSeconds(2).toNanos();
    private static final Comparator<ListedAnomaly> GRAVEST_FIRST =
            Comparator.<ListedAnomaly>comparingInt(each -> each.rule().rank())
                    .thenComparing(each -> each.anomaly().onProbeKey() || each.cause().contains(NodeLogs.PYTHON_TRACE));

    private final Judgement judgement;
    private final List<ListedAnomaly> all;
    /** The anomalies of each finding by its id, those of the cause itself first. */
    private final Map<String, List<ListedAnomaly>> groups = new LinkedHashMap<>();

    private RunFindings(Judgement judgement) {
        this.judgement = judgement;
        this.all = listed(judgement);
        all.stream().filter(each -> each.anomaly().looksLike() != null)
                .forEach(each -> group(Objects.requireNonNull(each.anomaly().looksLike()).name()).add(each));
        all.stream().filter(each -> each.anomaly().looksLike() == null)
                .collect(Collectors.groupingBy(ListedAnomaly::cause, LinkedHashMap::new, Collectors.toList()))
                .forEach((cause, alike) -> groups.values().stream().filter(group -> explains(group, alike)).findFirst()
                        .orElseGet(() -> group(cause)).addAll(alike));
    }

    /** Returns the findings of a run, the gravest first. An INVALID run has at least one. */
    public static List<RunFinding> of(Judgement judgement) {
        return new RunFindings(judgement).findings();
    }

    /** An anomaly with the check that found it. */
    public record Example(CheckResult check, Fingerprint fingerprint, Anomaly anomaly) {}

    /** Returns the example of each symptom of a finding of this run, the gravest first. */
    public static List<Example> examples(Judgement judgement, RunFinding finding) {
        List<ListedAnomaly> listed = listed(judgement);
        return finding.symptoms().stream().flatMap(sign -> listed.stream()
                        .filter(each -> each.fingerprint().toString().equals(sign.fingerprint())
                                && each.anomaly().summary().equals(sign.summary())).limit(1))
                .map(each -> new Example(each.check(), each.fingerprint(), each.anomaly())).toList();
    }

    /** Returns why a run would be no pass even without its violations. */
    public static Optional<String> doubt(Judgement judgement) {
        for (CheckResult check : judgement.checks()) {
            Object why = check.verdict() == Verdict.UNKNOWN ? check.reason() : check.facts().get(Ruling.ALSO_UNKNOWN);
            if (why != null) {
                return Optional.of(check.check() + ": " + why);
            }
        }
        if (judgement.verdict() == Verdict.UNKNOWN) {
            return Optional.of(judgement.reason());
        }
        if (judgement.verdict() == Verdict.INVALID && judgement.run().containsKey(Judge.FAIL_FAST)) {
            return Optional.of("--fail-fast ends the load at a violation, also at one that is accepted");
        }
        long checked = judgement.checks().stream().map(check -> check.facts().get(SegmentEnd.SEGMENTS))
                .mapToLong(count -> count instanceof Number number ? number.longValue() : 0).max().orElse(0);
        if (checked > 0 && judgement.run().get(SegmentEnd.SEGMENTS) instanceof Number planned
                && checked < planned.longValue()) {
            return Optional.of("the run ended after " + checked + " of its " + planned + " segments");
        }
        return Optional.ofNullable(judgement.experiment().abort()).map(Experiment.Abort::sentence)
                .or(() -> judgement.harnessFailures().stream().findFirst());
    }

    private static List<ListedAnomaly> listed(Judgement judgement) {
        List<ListedAnomaly> listed = judgement.checks().stream().filter(check -> check.verdict() == Verdict.INVALID)
                .flatMap(check -> ListedAnomaly.of(check).stream()).collect(Collectors.toCollection(ArrayList::new));
        // A member that ends at another revision has only lagged, unless two writes got the same revision.
        if (listed.stream().anyMatch(each -> each.rule().name().equals("reused-revision"))) {
            listed.replaceAll(each -> each.kind().equals("convergence/behind")
                    ? each.causedBy(CauseRule.named("divergence"), "divergence") : each);
        }
        listed.sort(GRAVEST_FIRST);
        // Go repeats a part of the entry as it panics, and the anomaly of a node that stays down quotes that line.
        List<ListedAnomaly> crashes = listed.stream().filter(ListedAnomaly::isCrash).toList();
        listed.replaceAll(each -> !each.isCrash() ? each : crashes.stream()
                .filter(first -> first.cause().equals(each.cause()) || first.cause().startsWith(each.cause() + ": ")
                        || first.cause().endsWith(each.cause().substring(each.cause().indexOf(':') + 1)))
                .findFirst().map(first -> each.causedBy(first.rule(), first.cause())).orElse(each));
        return listed;
    }

    private List<ListedAnomaly> group(String id) {
        return groups.computeIfAbsent(id, absent -> new ArrayList<>());
    }

    /** Returns whether the anomalies of one cause are all consequences of a finding. */
    private boolean explains(List<ListedAnomaly> finding, List<ListedAnomaly> alike) {
        ListedAnomaly head = finding.get(0);
        if (head.anomaly().looksLike() == null) {
            return alike.stream().allMatch(each -> mayFollow(head, each));
        }
        // A known bug is folded away, so it only takes what another kind of anomaly shows of the same moments.
        List<ListedAnomaly> named = finding.stream().filter(each -> each.anomaly().looksLike() != null).toList();
        return alike.stream().allMatch(each -> each.rule().rank() >= head.rule().rank()
                && (each.cause().equals(head.cause()) || mayFollow(head, each))
                && (head.isCrash() ? each.isCrash() || each.kind().endsWith(NodeLogs.STACK_TRACE)
                        : named.stream().anyMatch(own -> coincide(own, each))
                                && named.stream().noneMatch(own -> own.kind().equals(each.kind()))));
    }

    private static boolean coincide(ListedAnomaly one, ListedAnomaly other) {
        return one.seenNanos() != ListedAnomaly.NO_TIME && Math.abs(one.seenNanos() - other.seenNanos()) <= NEAR_NANOS;
    }

    private boolean mayFollow(ListedAnomaly head, ListedAnomaly other) {
        CauseRule rule = head.rule();
        if (rule.explains().matcher(other.kind()).matches() || rule.explains().matcher(other.rule().name()).matches()) {
            return true;
        }
        return rule.damages() && (CauseRule.isOfData(other.kind()) || other.check().check().equals(head.check().check())
                || (CauseRule.isDerived(other.kind()) && all.stream().anyMatch(damage ->
                        CauseRule.isOfData(damage.kind()) && damage.seenNanos() - NEAR_NANOS <= other.seenNanos())));
    }

    private List<RunFinding> findings() {
        String store = String.valueOf(judgement.run().getOrDefault("target", ""));
        List<RunFinding> findings = groups.entrySet().stream()
                .sorted(Comparator.comparing(group -> group.getValue().get(0), GRAVEST_FIRST))
                .map(group -> new RunFinding(group.getKey(), store, group.getValue().get(0).anomaly().looksLike(),
                        signs(group.getValue()))).collect(Collectors.toCollection(ArrayList::new));
        judgement.checks().stream().filter(check -> check.verdict() == Verdict.INVALID && check.anomalies().isEmpty())
                .forEach(check -> findings.add(unnamed(store, check.check(), check.reason())));
        return findings.isEmpty() && judgement.verdict() == Verdict.INVALID
                ? List.of(unnamed(store, "judgement", judgement.reason())) : List.copyOf(findings);
    }

    private static RunFinding unnamed(String store, String check, String reason) {
        return RunFinding.ofFingerprint(store, new Fingerprint(check, Fingerprint.NONE, "invalid"), reason);
    }

    private List<RunFinding.Sign> signs(List<ListedAnomaly> finding) {
        ListedAnomaly head = finding.get(0);
        long firstFaultNanos = judgement.faults().stream().filter(fault -> !fault.neverInjected())
                .mapToLong(Judgement.FaultRecord::injectedNanos).min().orElse(ListedAnomaly.NO_TIME);
        Map<String, RunFinding.Sign> signs = new LinkedHashMap<>();
        for (ListedAnomaly each : finding) {
            // A profile states what its bugs need, and a crash has its message, so neither needs this distinction.
            boolean withoutFault = head.anomaly().looksLike() == null && !head.isCrash()
                    && (each.seenNanos() < firstFaultNanos || firstFaultNanos == ListedAnomaly.NO_TIME);
            var sign = new RunFinding.Sign(causeWithin(head, each), each.fingerprint().toString(), each.title(),
                    each.anomaly().summary(), withoutFault);
            signs.putIfAbsent(sign.label() + " " + sign.fingerprint(), sign);
        }
        return List.copyOf(signs.values());
    }

    /** Returns the name under which a baseline accepts an anomaly of a finding. */
    private static String causeWithin(ListedAnomaly head, ListedAnomaly anomaly) {
        KnownBug bug = anomaly.anomaly().looksLike();
        if (bug != null && !head.rule().damages()) {
            return bug.name();
        }
        if (head.isCrash() && anomaly.kind().endsWith(NodeLogs.STACK_TRACE)) {
            return head.anomaly().looksLike() == null ? head.cause() : head.anomaly().looksLike().name();
        }
        // Which field of which response shows damaged data is chance.
        if (!head.rule().damages() || anomaly.rule().isListed()) {
            return anomaly.cause();
        }
        return CauseRule.isOfData(anomaly.kind()) ? "wrong-state"
                : CauseRule.isDerived(anomaly.kind()) ? "wrong-" + anomaly.check().check() + "-state" : anomaly.cause();
    }
}
