package io.minos.scenarios.launch.console;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.reports.CoverageText;
import io.minos.reports.Exhibit;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.text.PassLimit;
import io.minos.reports.text.PlanText;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.os.terminal.Brief.Limit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The judgement in a few lines. It may omit how each check passed, and never what the verdict leaves out.
 *
 * @param directory has the reports, if any were written
 */
record BriefConclusion(Judgement judgement, Optional<Path> directory) {
    void show(Screen screen) {
        if (!screen.isInSeries()) {
            screen.show(brief -> alone(brief.gap()));
        } else if (judgement.verdict() != Verdict.VALID && hasNews(screen)) {
            screen.show(brief -> alone(brief.gap()).gap());
        } else {
            screen.show(this::inSeries);
        }
    }

    private boolean hasNews(Screen screen) {
        List<Triage.Item> findings = Triage.of(judgement).all();
        return findings.isEmpty()
                || !findings.stream()
                        .map(Triage.Item::id)
                        .filter(screen::isFirstSight)
                        .toList()
                        .isEmpty();
    }

    private Brief alone(Brief brief) {
        return judgement.verdict() == Verdict.INVALID ? failure(brief) : passOrDoubt(brief);
    }

    private void inSeries(Brief brief) {
        String name = directory.map(Path::getFileName).map(file -> file + ": ").orElse("");
        List<Triage.Item> findings = Triage.of(judgement).all();
        brief.outcome(
                judgement.verdict().name(),
                name
                        + (findings.isEmpty()
                                ? operations() + ", "
                                        + Units.count(judgement.checks().size(), "check") + ", "
                                        + Units.count(
                                                judgement.faults().stream()
                                                        .filter(FaultRecord::effective)
                                                        .count(),
                                                "fault")
                                : findings.stream().map(Triage.Item::id).collect(joining(", ", "again ", ""))));
        brief.alert("degraded", judgement.availability().degradation().orElse(""));
        crossCheck(brief);
        unhealed(brief);
        shortLimits(brief);
    }

    private Brief passOrDoubt(Brief brief) {
        String lead = Headline.lead(judgement);
        brief.verdict(judgement.verdict().name(), lead);
        judgement.checks().stream()
                .filter(check -> check.verdict() != Verdict.VALID && !lead.contains(check.reason()))
                .forEach(check -> brief.row("unknown", check.check() + ": " + check.reason()));
        hypothesis(brief);
        long passed = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.VALID)
                .count();
        long proved = judgement.checks().stream()
                .filter(check -> check.basis().equals(Optional.of(CheckResult.Basis.PROVED)))
                .count();
        brief.row("checked", operations() + "; " + Units.count(passed, "check") + " passed, " + proved + " by proof");
        crossCheck(brief);
        brief.items(
                "faults",
                countByKind(FaultRecord::effective).entrySet().stream()
                        .map(kind -> kind.getKey() + (kind.getValue() == 1 ? "" : " (" + kind.getValue() + ")"))
                        .toList());
        unhealed(brief);
        List<Limit> limits = omissions();
        limits.addAll(caveats());
        limits.add(reach());
        brief.limits(limits, 1, source());
        return report(brief);
    }

    private Brief failure(Brief brief) {
        Optional<String> accepted = TriageText.outcome(judgement);
        Triage triage = Triage.of(judgement);
        brief.verdict(Verdict.INVALID.name(), accepted.orElseGet(() -> Headline.lead(judgement)));
        if (accepted.isEmpty()) {
            explain(brief);
        }
        brief.clues(ClueText.of(judgement));
        TriageText.causes(judgement).forEach(cause -> brief.row("when", cause));
        triage.fresh().forEach(item -> brief.alert("finding", finding(triage, item)));
        triage.known().forEach(item -> brief.row("known", finding(triage, item)));
        triage.notes().forEach(note -> brief.row("note", note));
        if (triage.fresh().stream().anyMatch(item -> item.id().equals("failed-write-applied"))) {
            brief.row("note", "If you wrote the adapter, check that this error is definite: docs/adapters.md#errors");
        }
        hypothesis(brief);
        crossCheck(brief);
        unhealed(brief);
        shortLimits(brief);
        report(brief);
        directory.flatMap(run -> RunFacts.recover(run, judgement)).ifPresent(line -> brief.literal("recover", line));
        next().filter(any -> accepted.isEmpty()).ifPresent(line -> brief.literal("next", line));
        return brief;
    }

    /** A counterexample that ends with the impossible operation says all that the rest of the headline would. */
    private void explain(Brief brief) {
        Optional<Anomaly> example = Exhibit.first(judgement).map(Exhibit::anomaly);
        List<CheckResult> violated = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .toList();
        if (violated.size() == 1
                && judgement.harnessFailures().isEmpty()
                && example.map(Anomaly::impasse).isPresent()) {
            brief.counterexample(example.get()).row("violated", violated.get(0).check());
        } else {
            brief.paragraph(Headline.rest(judgement));
            Exhibit.first(judgement).ifPresent(first -> brief.counterexample(first.check(), first.anomaly()));
        }
    }

    /** The headline has explained a finding that is alone. */
    private static String finding(Triage triage, Triage.Item item) {
        boolean isPlain = triage.all().size() == 1
                && item.finding().knownBug() == null
                && item.note().isEmpty();
        return triage.name(item)
                + (isPlain
                        ? ""
                        : ": " + TriageText.description(item)
                                + TriageText.link(item.finding().knownBug())
                                        .map(" "::concat)
                                        .orElse(""));
    }

    private Optional<String> next() {
        return directory
                .flatMap(run -> new RunFacts(judgement.run(), run.toString()).shrink())
                .or(() -> new RunFacts(judgement.run(), "").again());
    }

    private Brief report(Brief brief) {
        directory.ifPresent(run -> brief.file("report", run.resolve(Reports.HTML)));
        return brief;
    }

    private void hypothesis(Brief brief) {
        Optional.ofNullable(judgement.experiment().hypothesis())
                .ifPresent(stated -> brief.row(
                        "stated",
                        "\"" + stated.text() + "\" " + stated.ended()
                                + (stated.outcome() == Verdict.VALID
                                                || stated.why().startsWith(Headline.lead(judgement))
                                        ? "."
                                        : ": " + stated.why())));
    }

    private void crossCheck(Brief brief) {
        CrossCheck.in(judgement.checks()).forEach(second -> brief.row("note", second.sentence()));
    }

    private void unhealed(Brief brief) {
        brief.alert(
                "UNHEALED",
                judgement.faults().stream()
                        .filter(fault -> fault.healedNanos() == null)
                        .map(fault -> (fault.kind() + " " + String.join(",", fault.target())).strip())
                        .collect(joining("; ")));
    }

    private String operations() {
        return Units.count(judgement.counts().operations(), "operation");
    }

    private Map<String, Long> countByKind(Predicate<FaultRecord> which) {
        return judgement.faults().stream()
                .filter(which)
                .collect(groupingBy(FaultRecord::kind, LinkedHashMap::new, counting()));
    }

    /** Returns the kinds of these faults, as in {@code partition (1 of 7)}. */
    private List<String> shares(Predicate<FaultRecord> which) {
        List<String> shares = new ArrayList<>();
        Map<String, Long> selected = countByKind(which);
        countByKind(fault -> selected.containsKey(fault.kind()))
                .forEach((kind, all) ->
                        shares.add(all == 1 ? kind : kind + " (" + selected.get(kind) + " of " + all + ")"));
        return shares;
    }

    /** A failure, or one run of many, only names its caveats. */
    private void shortLimits(Brief brief) {
        brief.limits(
                Stream.concat(
                                omissions().stream().map(limit -> Limit.whole(limit.sentence())),
                                caveats().stream().map(Limit::shortened))
                        .toList(),
                0,
                source());
    }

    private String source() {
        return directory.isPresent() ? "the report" : "--verbose";
    }

    /** Returns what was skipped, excused or without effect. */
    private List<Limit> omissions() {
        List<Limit> limits = new ArrayList<>();
        if (judgement.verdict() == Verdict.VALID) {
            PassLimit.of(judgement).forEach(limit -> limits.add(new Limit(limit.text(), limit.topic())));
        } else {
            limits.add(listed(
                    "Skipped",
                    judgement.skipped().stream().map(skipped -> skipped.check()).toList(),
                    ""));
        }
        limits.add(
                listed("Without effect", shares(fault -> !fault.effective() && !fault.neverInjected()), "idle faults"));
        limits.add(listed("Never injected", shares(FaultRecord::neverInjected), PassLimit.SKIPPED_FAULTS));
        Optional.ofNullable(judgement.experiment().abort())
                .map(abort -> abort.sentence())
                .filter(sentence -> !Headline.of(judgement).sentence().contains(sentence))
                .ifPresent(sentence -> limits.add(Limit.whole(sentence)));
        return limits;
    }

    private static Limit listed(String label, List<String> items, String topic) {
        return items.isEmpty() ? Limit.whole("") : new Limit(label + ": " + String.join(", ", items) + ".", topic);
    }

    private List<Limit> caveats() {
        String said = judgement.verdict() == Verdict.VALID ? Headline.rest(judgement) : "";
        // These only elaborate on how the run departed from its plan, which another sentence says.
        List<String> details = plan().map(PlanText::details).orElse(List.of());
        return Caveats.of(judgement).stream()
                .filter(caveat -> !said.contains(caveat.sentence()) && !details.contains(caveat.sentence()))
                .map(this::limit)
                .toList();
    }

    private Optional<PlanText> plan() {
        return PlanAccount.in(judgement.run()).map(PlanText::new);
    }

    private List<String> departures() {
        return plan().map(PlanText::shortfalls).orElse(List.of());
    }

    /** A caveat that is not listed here is said in full, so that a new one cannot get lost. */
    private Limit limit(Caveats.Caveat caveat) {
        return switch (caveat.topic()) {
            case "storm", "network", "shapes", "settings" -> Limit.whole(""); // Part of the reach, or no limit.
            case Caveats.CROSS_CHECK -> Limit.whole(""); // It has a row of its own.
            case "plan" ->
                new Limit(caveat.sentence(), departures().contains(caveat.sentence()) ? "" : PassLimit.CHANGED_PLAN);
            case "excused" -> new Limit(caveat.sentence(), PassLimit.EXCUSED_VIOLATIONS);
            case "lost writes" -> new Limit(caveat.sentence(), PassLimit.LOST_WRITES);
            case "stack traces" -> new Limit(caveat.sentence(), "stack traces");
            case "fail-fast" -> Limit.whole("The run ended at its first violation.");
            default -> Limit.whole(caveat.sentence());
        };
    }

    /** Returns what the load did not reach, which matters only if no violation was found. */
    private Limit reach() {
        List<String> parts = new ArrayList<>();
        Experiment.Driver driver = judgement.experiment().driver();
        if (driver != null && driver.bound() != Experiment.Bound.NONE) {
            parts.add("more than " + Units.count(Math.round(driver.reached()), "operation") + " a second");
        } else if (driver == null && Conclusion.rate(judgement.run()).isPresent()) {
            parts.add("the requested rate");
        }
        if (!judgement.coverage().isEmpty()) {
            new CoverageText(judgement.coverage()).unsentRpcs().ifPresent(parts::add);
        }
        List<String> topics =
                Caveats.of(judgement).stream().map(Caveats.Caveat::topic).toList();
        if (topics.contains("settings")) {
            parts.add("the store's default settings");
        }
        return listed("Not tested", parts, "untested cases");
    }
}
