package io.minos.reports.finding;

import io.minos.checker.check.Ruling;
import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.ledger.LedgerJudge;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the violations of one run into bugs, by known bugs, by relaxations, and else by {@code causes.txt}. */
public final class RunFindings {

    /** In a run with one of these checks, a loss shows as a loss, and a stale read is another bug. */
    private static final Set<String> PROVING_LOSSES = Set.of("set", "workload-kafka", "workload-total-queue");

    private static final Comparator<ListedAnomaly> GRAVEST_FIRST = Comparator.<ListedAnomaly>comparingInt(
                    each -> each.rule().rank())
            .thenComparing(each -> each.anomaly().onProbeKey() || each.cause().contains(NodeLogs.PYTHON_TRACE))
            .thenComparing(each -> each.relaxations().size() > 1)
            .thenComparing(each -> each.rule().damages() && !each.released().startsWith(each.cause()));

    private final Judgement judgement;
    private final List<AnomalyGroup> groups;
    /** The head of each anomaly's finding by the table alone, as older baselines have them. */
    private final IdentityHashMap<Anomaly, ListedAnomaly> olderHeads = new IdentityHashMap<>();

    private RunFindings(Judgement judgement) {
        this(judgement, listed(judgement));
    }

    private RunFindings(Judgement judgement, List<ListedAnomaly> all) {
        this.judgement = judgement;
        Map<Boolean, List<ListedAnomaly>> isKnown = all.stream()
                .collect(Collectors.partitioningBy(each -> each.anomaly().looksLike() != null));
        List<AnomalyGroup> known = by(isKnown.getOrDefault(true, List.of()), each -> name(each));
        List<ListedAnomaly> others = isKnown.getOrDefault(false, List.of());
        joined(known, by(others, ListedAnomaly::released), (finding, symptom) -> finding.mayExplain(symptom, all))
                .forEach(group -> group.members().forEach(each -> olderHeads.put(each.anomaly(), group.head())));
        List<ListedAnomaly> named = others.stream()
                .map(each -> olderHead(each).anomaly().looksLike() == null ? each.relaxed() : each)
                .sorted(GRAVEST_FIRST)
                .toList();
        groups = joined(known, symptoms(named), (finding, symptom) -> finding.explains(symptom, all));
    }

    private ListedAnomaly olderHead(ListedAnomaly listed) {
        return olderHeads.getOrDefault(listed.anomaly(), listed);
    }

    private static List<AnomalyGroup> symptoms(List<ListedAnomaly> anomalies) {
        return by(
                anomalies,
                each -> List.of(
                        each.cause(),
                        each.kind(),
                        each.isNeverAdded(),
                        each.relaxations(),
                        CrashText.identity(each.anomaly()),
                        CrashText.file(each.anomaly())));
    }

    private static List<AnomalyGroup> by(List<ListedAnomaly> anomalies, Function<ListedAnomaly, Object> key) {
        return anomalies.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(AnomalyGroup::new)
                .toList();
    }

    /** Lets each known bug, and then the gravest symptom that is left, take all the symptoms that it explains. */
    private static List<AnomalyGroup> joined(
            List<AnomalyGroup> known, List<AnomalyGroup> symptoms, BiPredicate<AnomalyGroup, AnomalyGroup> explains) {
        List<AnomalyGroup> findings = new ArrayList<>();
        List<AnomalyGroup> open = new ArrayList<>(symptoms);
        while (findings.size() < known.size() || !open.isEmpty()) {
            AnomalyGroup finding = findings.size() < known.size() ? known.get(findings.size()) : open.remove(0);
            int next = 0;
            while (next < open.size()) {
                boolean joins = explains.test(finding, open.get(next));
                if (joins) finding = finding.and(open.remove(next));
                next = joins ? 0 : next + 1; // A new member may be the link to a symptom that was passed over.
            }
            findings.add(finding);
        }
        findings.sort(Comparator.comparing(AnomalyGroup::head, GRAVEST_FIRST));
        return findings;
    }

    private static String name(AnomalyGroup finding) {
        ListedAnomaly head = finding.head();
        boolean hasFile = head.isCrash()
                && head.anomaly().looksLike() == null
                && !finding.file().isEmpty();
        return name(head) + (hasFile ? RunFinding.LOST_FROM + Markup.visible(finding.file()) : "");
    }

    private static String name(ListedAnomaly head) {
        KnownBug bug = head.anomaly().looksLike();
        return bug == null ? head.cause() : bug.name();
    }

    /** Returns the circumstances of an anomaly, and the extent of its finding; nothing for an older result. */
    public static Optional<CauseText> cause(Judgement judgement, Anomaly anomaly) {
        return Optional.ofNullable(anomaly.prelude())
                .map(Prelude::origin)
                .flatMap(origin -> new RunFindings(judgement)
                        .groups.stream()
                                .filter(group -> group.members().stream()
                                        .anyMatch(each -> each.anomaly().equals(anomaly)))
                                .findFirst()
                                .map(group -> new CauseText(judgement, group, origin)));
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
        return finding.symptoms().stream()
                .flatMap(sign -> listed.stream()
                        .filter(each -> each.fingerprint().toString().equals(sign.fingerprint())
                                && each.anomaly().summary().equals(sign.summary()))
                        .limit(1))
                .map(each -> new Example(each.check(), each.fingerprint(), each.anomaly()))
                .toList();
    }

    /** Returns when a finding of this run first showed; nothing if none of its examples has a time. */
    public static OptionalLong firstSeenNanos(Judgement judgement, RunFinding finding) {
        return examples(judgement, finding).stream()
                .map(each -> each.anomaly().prelude())
                .filter(Objects::nonNull)
                .mapToLong(Prelude::seenNanos)
                .min();
    }

    /** Returns whether a finding had shown before the run's crash, so that the crash's files cannot explain it. */
    public static boolean precedesCrash(Judgement judgement, RunFinding finding) {
        long crashNanos = judgement.run().get(RunHeader.CRASH_POINT) instanceof Map<?, ?> point
                        && point.get("nanos") instanceof Number nanos
                ? nanos.longValue()
                : judgement.injectedFaults().stream()
                        .mapToLong(Judgement.FaultRecord::injectedNanos)
                        .min()
                        .orElse(0);
        return firstSeenNanos(judgement, finding).orElse(Long.MAX_VALUE) < crashNanos;
    }

    /** Returns why a run would be no pass even without its violations. */
    public static Optional<String> doubt(Judgement judgement) {
        for (CheckResult check : judgement.checks()) {
            Object why = check.verdict() == Verdict.UNKNOWN
                    ? check.reason()
                    : check.facts().get(Ruling.ALSO_UNKNOWN);
            if (why != null) {
                return Optional.of(check.check() + ": " + why);
            }
        }
        if (judgement.verdict() == Verdict.UNKNOWN) {
            return Optional.of(judgement.reason());
        }
        if (judgement.verdict() == Verdict.INVALID && judgement.run().containsKey(Judge.FAIL_FAST)) {
            return Optional.of(
                    "a storm without a baseline or --fail-fast ends the load at a violation, also at one that is accepted");
        }
        long checked = judgement.checks().stream()
                .map(check -> check.facts().get(SegmentEnd.SEGMENTS))
                .mapToLong(count -> count instanceof Number number ? number.longValue() : 0)
                .max()
                .orElse(0);
        if (checked > 0
                && judgement.run().get(SegmentEnd.SEGMENTS) instanceof Number planned
                && checked < planned.longValue()) {
            return Optional.of("the run ended after " + checked + " of its " + planned + " segments");
        }
        return Optional.ofNullable(judgement.experiment().abort())
                .map(Experiment.Abort::sentence)
                .or(() -> judgement.harnessFailures().stream().findFirst())
                .or(() -> Optional.ofNullable(judgement.run().get(RunEnd.UNFINISHED))
                        .map(String::valueOf));
    }

    private static List<ListedAnomaly> listed(Judgement judgement) {
        List<ListedAnomaly> listed = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .flatMap(check -> ListedAnomaly.of(check).stream())
                .collect(Collectors.toCollection(ArrayList::new));
        // A member that ends at another revision has only lagged, unless two writes got the same revision.
        if (listed.stream().anyMatch(each -> each.rule().name().equals("reused-revision"))) {
            listed.replaceAll(each -> each.kind().equals("convergence/behind")
                    ? each.causedBy(CauseRule.named("divergence"), "divergence", "divergence")
                    : each);
        }
        listed.sort(GRAVEST_FIRST);
        // Go repeats a part of the entry as it panics, and the anomaly of a node that stays down quotes that line.
        List<ListedAnomaly> crashes =
                listed.stream().filter(ListedAnomaly::isCrash).toList();
        listed.replaceAll(each -> !each.isCrash()
                ? each
                : crashes.stream()
                        .filter(first -> first.released().equals(each.released())
                                || first.released().startsWith(each.released() + ": ")
                                || first.released()
                                        .endsWith(each.released()
                                                .substring(each.released().indexOf(':') + 1)))
                        .findFirst()
                        .map(first -> each.causedBy(
                                first.rule(),
                                each.anomaly().crash() == null ? first.cause() : each.cause(),
                                first.released()))
                        .orElse(each));
        return listed;
    }

    private List<RunFinding> findings() {
        String store = String.valueOf(judgement.run().getOrDefault("target", ""));
        Map<String, RunFinding> byId = new LinkedHashMap<>();
        for (AnomalyGroup group : groups) {
            List<RunFinding.Sign> signs = signs(group);
            String id = name(group);
            byId.merge(
                    id,
                    new RunFinding(id, store, group.head().anomaly().looksLike(), signs),
                    (first, next) -> new RunFinding(
                            id,
                            store,
                            first.knownBug(),
                            Stream.concat(first.symptoms().stream(), signs.stream())
                                    .toList()));
        }
        List<RunFinding> findings = new ArrayList<>(byId.values());
        judgement.checks().stream()
                .filter(check ->
                        check.verdict() == Verdict.INVALID && check.anomalies().isEmpty())
                .forEach(check -> findings.add(unnamed(store, check.check(), check.reason())));
        return findings.isEmpty() && judgement.verdict() == Verdict.INVALID
                ? List.of(unnamed(store, "judgement", judgement.reason()))
                : List.copyOf(findings);
    }

    private static RunFinding unnamed(String store, String check, String reason) {
        return RunFinding.ofFingerprint(store, new Fingerprint(check, Fingerprint.NONE, "invalid"), reason);
    }

    private List<RunFinding.Sign> signs(AnomalyGroup finding) {
        ListedAnomaly head = finding.head();
        long firstFaultNanos = judgement.faults().stream()
                .filter(fault -> !fault.neverInjected())
                .mapToLong(Judgement.FaultRecord::injectedNanos)
                .min()
                .orElse(ListedAnomaly.NO_TIME);
        Map<List<?>, RunFinding.Sign> signs = new LinkedHashMap<>();
        // A profile states what its bugs need, and a crash has its message and frame, so neither needs more facts.
        boolean needsFacts = head.anomaly().looksLike() == null && !head.isCrash();
        List<RunFinding> unrecognized = head.anomaly().looksLike() == null
                ? List.of()
                : new RunFindings(
                                judgement,
                                finding.members().stream()
                                        .map(ListedAnomaly::unrecognized)
                                        .toList())
                        .findings();
        for (AnomalyGroup symptom : symptoms(finding.members())) {
            for (ListedAnomaly each : symptom.members()) {
                ListedAnomaly older = olderHead(each);
                // The name of a relaxation accepts only what that relaxation makes legal.
                Predicate<String> holds = label ->
                        !needsFacts || each.relaxations().isEmpty() || !Relaxation.isName(RunFinding.causeIn(label));
                var sign = new RunFinding.Sign(
                        causeWithin(head, each, ListedAnomaly::cause),
                        each.fingerprint().toString(),
                        each.title(),
                        each.anomaly().summary(),
                        needsFacts && (each.seenNanos() < firstFaultNanos || firstFaultNanos == ListedAnomaly.NO_TIME),
                        needsFacts
                                ? facts(finding, symptom, each).stream()
                                        .filter(holds)
                                        .toList()
                                : List.of(),
                        Stream.of(
                                        causeWithin(older, each, ListedAnomaly::released),
                                        each.kind(),
                                        causeWithin(head, each, ListedAnomaly::cutCause),
                                        each.cause().equals(head.cause())
                                                        && !finding.file().isEmpty()
                                                ? name(finding)
                                                : each.kind())
                                .filter(holds)
                                .distinct()
                                .toList(),
                        each.isNeverAdded() && older.rule().name().equals(AnomalyGroup.LOSS)
                                ? ""
                                : older.anomaly().looksLike() == null ? older.released() : name(older),
                        needsFacts ? each.origin().map(Origin::explanations).orElse(List.of()) : List.of(),
                        unrecognized.stream()
                                .filter(one -> one.fingerprints()
                                        .contains(each.fingerprint().toString()))
                                .toList());
                signs.putIfAbsent(
                        List.of(
                                sign.label(),
                                sign.fingerprint(),
                                Set.copyOf(sign.facts()),
                                sign.olderNames(),
                                sign.explanations()),
                        sign);
            }
        }
        return List.copyOf(signs.values());
    }

    /** Returns what went wrong after which faults, and in which operations. What is wrong anyway stays so in faults. */
    private List<String> facts(AnomalyGroup finding, AnomalyGroup symptom, ListedAnomaly each) {
        ListedAnomaly head = finding.head();
        if (head.anomaly().crash() != null || each.anomaly().crash() != null) return List.of();
        List<String> facts = new ArrayList<>();
        if (!each.cause().equals(head.cause()) && isSideOf(head, each)) {
            facts.addAll(facts(finding, symptoms(finding.members()).get(0), head));
        }
        // Damage stays, so the first span counts. Only a loss has a span of its own.
        boolean isLoss = each.cause().equals(AnomalyGroup.LOSS);
        List<String> own = ListedAnomaly.families(isLoss ? each.origin() : symptom.onset());
        List<String> first = ListedAnomaly.families(finding.onset());
        List<String> families = isLoss && !own.isEmpty() && Collections.disjoint(own, first) ? own : first;
        String beyond = each.isNeverAdded() ? ", beyond all additions" : "";
        ListedAnomaly older = olderHead(each);
        boolean wasSide = !each.relaxations().isEmpty()
                && isSideOf(older, each.causedBy(CauseRule.of(each.kind()), each.released(), ""));
        for (String cause : List.of(
                causeWithin(head, each, ListedAnomaly::cause),
                each.cause(),
                each.released(),
                wasSide ? older.cause() : each.cause())) {
            families.forEach(family -> facts.add(cause + Relaxation.AFTER + family + beyond));
            symptom.operations().forEach(operation -> facts.add(cause + RunFinding.IN + operation + beyond));
            own.forEach(family -> facts.add(cause + Relaxation.AFTER + family + beyond));
        }
        if (each.looksLikeLoss()
                && judgement.checks().stream().noneMatch(check -> PROVING_LOSSES.contains(check.check()))) {
            families.forEach(family -> facts.add(AnomalyGroup.LOSS + Relaxation.AFTER + family));
        }
        return facts.stream().distinct().toList();
    }

    /** Returns whether an anomaly that no search has named is just what another check sees of this cause. */
    private static boolean isSideOf(ListedAnomaly head, ListedAnomaly other) {
        if (head.cause().equals(AnomalyGroup.LOSS)) return other.looksLikeLoss();
        // Every earlier state of a bank has the right total, and what its final balances lack is lost.
        if (head.cause().equals("stale-read")
                && (other.kind().endsWith("/wrong-total")
                        || LedgerJudge.FINAL_BALANCE.equals(other.anomaly().variant()))) {
            return false;
        }
        boolean isUsersModel =
                other.rule().isListed() && !other.cause().equals(other.rule().name());
        return other.isAmong(head.rule().explains())
                && !Relaxation.isName(other.cause())
                && !other.rule().damages()
                && (!other.relaxations().isEmpty() || !Relaxation.isName(other.released()))
                && !other.cause().equals("missing-key")
                && !isUsersModel
                && !other.isNeverAdded();
    }

    /** Returns the name under which a baseline accepts an anomaly of a finding. */
    private static String causeWithin(
            ListedAnomaly head, ListedAnomaly anomaly, Function<ListedAnomaly, String> cause) {
        KnownBug bug = anomaly.anomaly().looksLike();
        if (bug != null && !head.rule().damages()) {
            return bug.name();
        }
        if (head.isCrash() && anomaly.kind().endsWith(NodeLogs.STACK_TRACE)) {
            return head.anomaly().looksLike() == null ? cause.apply(head) : name(head);
        }
        if (!anomaly.relaxations().isEmpty()) return cause.apply(anomaly);
        if (anomaly.isNeverAdded() && head.rule().name().equals(AnomalyGroup.LOSS)) return "value-from-nowhere";
        // Which field of which response shows damaged data is chance.
        if (!head.rule().damages() || anomaly.rule().isListed()) {
            return cause.apply(anomaly);
        }
        return CauseRule.isOfData(anomaly.kind())
                ? "wrong-state"
                : CauseRule.isDerived(anomaly.kind())
                        ? "wrong-" + anomaly.check().check() + "-state"
                        : cause.apply(anomaly);
    }
}
