package io.minos.reports.gate;

import static java.util.stream.Collectors.joining;

import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.gate.Policy.Bugs;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.Violation;
import io.minos.reports.text.RunBacking;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds every demand of a policy against the runs of one candidate. What is missing is never a pass. */
final class Demands {
    private final Policy policy;
    private final Evidence evidence;
    private final CandidateRuns runs;
    private final List<WeighedRun> counted;
    private final ScenarioNames names;
    private final LocalDate today;
    private final List<Finding> findings = new ArrayList<>();

    private record Occurrence(WeighedRun run, Violation violation) {}

    private Demands(Policy policy, Evidence evidence, CandidateRuns runs, LocalDate today) {
        this.policy = policy;
        this.evidence = evidence;
        this.runs = runs;
        this.counted = runs.counted();
        this.names = new ScenarioNames(evidence.builtIn());
        this.today = today;
    }

    static List<Finding> findings(Policy policy, Evidence evidence, CandidateRuns runs, LocalDate today) {
        return new Demands(policy, evidence, runs, today).all();
    }

    private List<Finding> all() {
        violations();
        suspects();
        counted();
        backing();
        undecided();
        harnessFailures();
        toConfirm();
        settings();
        findings.addAll(Campaigns.findings(evidence.campaigns(), runs.candidate()));
        policy.scenarios().forEach(this::scenario);
        findings.addAll(policy.hunt().findings(runs, evidence.campaigns()));
        policy.targets().forEach((target, least) -> {
            if (CandidatePattern.parse(target).matches(runs.candidate())) {
                atLeast("targets", target, counted.size(), least, "");
            }
        });
        policy.checks().forEach(this::check);
        policy.proved().forEach(this::proof);
        findings.addAll(CoverageDemand.findings(
                policy.coverage(),
                counted.stream().map(run -> run.run().judgement().coverage()).toList()));
        findings.addAll(AssertionDemands.findings(policy.assertions(), runs));
        policy.least().forEach(this::amount);
        someFault();
        policy.limits().forEach(this::limit);
        if (policy.performance() != null) {
            findings.addAll(Slowdown.of(
                    policy.performance(),
                    baseline(),
                    counted.stream().map(WeighedRun::run).toList()));
        }
        if (policy.bugs() != null) {
            bugs(policy.bugs());
        }
        return findings;
    }

    /** One is enough, whatever the other runs say. */
    private void violations() {
        Map<Fingerprint, List<Occurrence>> violations = new LinkedHashMap<>();
        runs.ownWithStates()
                .forEach(run -> run.violations()
                        .forEach(violation -> violations
                                .computeIfAbsent(violation.fingerprint(), first -> new ArrayList<>())
                                .add(new Occurrence(run, violation))));
        violations.forEach(this::violation);
        if (violations.isEmpty() && !counted.isEmpty()) {
            findings.add(new Finding(Finding.VIOLATIONS, "", Verdict.VALID, "No run has a violation."));
        }
    }

    private void violation(Fingerprint fingerprint, List<Occurrence> all) {
        List<Occurrence> unwaived = all.stream()
                .filter(each -> each.run().unwaived().contains(fingerprint))
                .toList();
        boolean waived = unwaived.isEmpty();
        List<Occurrence> occurrences = waived ? all : unwaived;
        Violation first = occurrences.get(0).violation();
        Judgement judgement = occurrences.get(0).run().run().judgement();
        boolean expired = !waived
                && policy.waivers().stream()
                        .anyMatch(each -> each.until().isBefore(today) && Waivers.concerns(each, judgement, first));
        long total =
                occurrences.stream().mapToLong(each -> each.violation().count()).sum();
        String ids = occurrences.stream()
                .flatMap(each -> each.run().findings().stream())
                .filter(finding -> finding.fingerprints().contains(fingerprint.toString()))
                .map(RunFinding::id)
                .distinct()
                .collect(joining(", "));
        long affected = runs.own().stream()
                .filter(run ->
                        run.withStates().anyMatch(part -> occurrences.stream().anyMatch(each -> each.run() == part)))
                .count();
        String says = (waived ? "Waived: " : "") + Units.count(total, "violation")
                + (ids.isEmpty() ? "" : " (" + ids + ")") + " in "
                + Units.count(affected, "run") + " of " + runs.own().size() + "."
                + (expired ? " Its waiver has expired. " : " ")
                + new Waivers(policy.waivers(), today)
                        .uncovered(judgement, first)
                        .orElse(first.summary());
        findings.add(new Finding(
                Finding.VIOLATIONS,
                fingerprint.toString(),
                waived ? Verdict.VALID : Verdict.INVALID,
                says,
                occurrences.stream()
                        .map(each ->
                                each.run().place(Units.count(each.violation().count(), "violation")))
                        .toList()));
    }

    private void suspects() {
        List<Place> places = runs.suspects().stream()
                .map(run ->
                        run.place(run.findings().stream().map(RunFinding::id).collect(joining(", "))))
                .toList();
        if (!places.isEmpty()) {
            findings.add(new Finding(
                    "attribution",
                    "",
                    Verdict.UNKNOWN,
                    "A guarantee was violated in "
                            + Units.count(runsOf(places), "run") + " that may have tested this build. Waive "
                            + "the violation, or remove the run if it is of another build.",
                    places));
        }
    }

    /** The crash states of a sweep are one run. */
    private static long runsOf(List<Place> places) {
        return places.stream()
                .map(place -> WeighedRun.recordingOf(Path.of(place.run())))
                .distinct()
                .count();
    }

    private void counted() {
        List<Place> excluded = !counted.isEmpty()
                ? List.of()
                : runs.own().stream()
                        .map(run -> run.place(runs.exclusion(run).orElse("")))
                        .toList();
        findings.add(new Finding(
                Finding.RUNS,
                "",
                counted.isEmpty() ? Verdict.UNKNOWN : Verdict.VALID,
                "The gate counts " + Units.count(counted.size()) + " of this build's "
                        + Units.count(runs.own().size() + unreadable().size(), "run") + ".",
                excluded));
    }

    /** A setting can switch a bug on, so a run must have used exactly those that ship. */
    private void settings() {
        for (String wanted : runs.own().stream()
                .flatMap(run -> run.match().wanted().stream())
                .distinct()
                .toList()) {
            if (!counted.isEmpty()
                    && counted.stream().noneMatch(run -> run.match().met().contains(wanted))) {
                findings.add(new Finding(
                        "settings",
                        "",
                        Verdict.UNKNOWN,
                        "No counted run tested the store with "
                                + wanted
                                + ", and no others. Test those, or give --candidate a scenario or suite file with "
                                + "the settings that ship."));
            }
        }
    }

    /** A run that cannot be read is the candidate's, unless its history says that it is of another build. */
    private List<Place> unreadable() {
        return evidence.runs().unusable().stream()
                .filter(run -> run.isRun() && runs.isInvolved(run.provenance()))
                .map(run -> new Place(run.directory().toString(), run.why()))
                .toList();
    }

    private void undecided() {
        List<Place> undecided = Stream.concat(
                        runs.undecided().stream()
                                .filter(run -> !policy.hunt().covers(run))
                                .map(WeighedRun::undecided),
                        unreadable().stream())
                .toList();
        String says = undecided.isEmpty()
                ? "Every " + (runs.undecided().isEmpty() ? "run" : "run outside the hunt") + " gave a verdict."
                : Units.count(undecided.size(), "run") + " gave no verdict or cannot be read; the policy allows "
                        + policy.unknown() + ".";
        findings.add(new Finding(
                "unknown", "", undecided.size() > policy.unknown() ? Verdict.UNKNOWN : Verdict.VALID, says, undecided));
    }

    /** A policy's allowance for UNKNOWN runs is meant for those that tested too little. */
    private void toConfirm() {
        List<Place> places = runs.ownWithStates().stream()
                .flatMap(run -> run.run().judgement().toConfirm().stream().map(run::place))
                .toList();
        if (!places.isEmpty()) {
            findings.add(new Finding(
                    "toConfirm",
                    "",
                    Verdict.UNKNOWN,
                    "A node exited or hung in "
                            + Units.count(runsOf(places), "run") + ", and that may be a bug."
                            + " Read the logs, and remove such a run only if the store was not the cause.",
                    places));
        }
    }

    /** A policy's allowance for UNKNOWN does not cover a check that crashed, which may have hidden a violation. */
    private void harnessFailures() {
        List<Place> places = runs.ownWithStates().stream()
                .flatMap(run -> run.run().judgement().harnessFailures().stream()
                        .limit(1)
                        .map(run::place))
                .toList();
        if (!places.isEmpty()) {
            findings.add(new Finding(
                    "failures",
                    "",
                    Verdict.UNKNOWN,
                    "Minos itself failed in " + Units.count(runsOf(places), "run")
                            + ". Remove the cause, and repeat or recheck the run.",
                    places));
        }
    }

    private void scenario(String demand, int least) {
        List<WeighedRun> meeting =
                counted.stream().filter(run -> names.meets(run.run(), demand)).toList();
        List<String> contents = meeting.stream()
                .filter(run -> !run.provenance().scenarioSha256().isEmpty())
                .map(run -> names.label(run.run()))
                .distinct()
                .sorted()
                .toList();
        if (contents.size() > 1) {
            findings.add(new Finding(
                    "scenarios",
                    demand,
                    Verdict.UNKNOWN,
                    "Different scenarios have this name: " + String.join(", ", contents)
                            + ". Write one of these in the policy."));
            return;
        }
        List<WeighedRun> namesakes = runs.own().stream()
                .filter(run -> run.run().scenario().equalsIgnoreCase(ScenarioNames.name(demand)))
                .toList();
        long others = namesakes.stream()
                .filter(run -> !names.meets(run.run(), demand))
                .count();
        long excluded = namesakes.size() - others - meeting.size();
        String hint = (others == 0
                        ? ""
                        : " A changed scenario had this name in " + Units.count(others, "run")
                                + ": a different file, or one that was run with --set, --workload, fewer nodes or skipped faults.")
                + (excluded == 0 ? "" : " The list of runs says why the gate does not count " + excluded + " more.");
        if (namesakes.isEmpty() && !counted.isEmpty()) {
            hint = " This build has run only "
                    + counted.stream()
                            .map(run -> names.label(run.run()))
                            .distinct()
                            .sorted()
                            .collect(joining(", ")) + ".";
        }
        atLeast("scenarios", demand, meeting.size(), least, hint);
    }

    /** A check such as {@code bank} keeps its name under weaker promises, so the finding says by which it judged. */
    private void check(String check, int least) {
        List<WeighedRun> judged = counted.stream()
                .filter(run -> run.checks().stream().anyMatch(check::equalsIgnoreCase))
                .toList();
        Map<String, Long> weaker = judged.stream()
                .flatMap(run -> Stream.ofNullable(run.run().judgement().run().get(Judge.WEAKER_PROMISES)))
                .collect(Collectors.groupingBy(Object::toString, TreeMap::new, Collectors.counting()));
        String caveats = weaker.entrySet().stream()
                .map(promises -> " In " + Units.count(promises.getValue(), "run")
                        + " it checked against weaker guarantees: " + promises.getKey() + ".")
                .collect(joining());
        List<Place> violated = judged.stream()
                .filter(run -> run.withStates()
                        .flatMap(part -> part.run().judgement().checks().stream())
                        .anyMatch(result ->
                                result.check().equalsIgnoreCase(check) && result.verdict() == Verdict.INVALID))
                .map(run -> run.place(""))
                .toList();
        boolean tooFew = judged.size() < least;
        findings.add(new Finding(
                "checks",
                check,
                tooFew ? Verdict.UNKNOWN : Verdict.VALID,
                tested(judged.size(), least)
                        + caveats
                        + (violated.isEmpty()
                                ? ""
                                : " The check found violations in " + Units.count(violated.size(), "run") + ".")
                        + (tooFew ? whySkipped(check) : ""),
                violated));
    }

    /** Says how far the results of the counted runs were confirmed from their histories. */
    private void backing() {
        Map<RunBacking, String> wording = new EnumMap<>(Map.of(
                RunBacking.CERTIFICATE, "The verifier accepted the certificates of %s again.",
                RunBacking.HISTORY, "Minos judged the histories of %s again.",
                RunBacking.PRUNED, "The results of %s are those that a hunt got before it deleted their histories."));
        List<String> sentences = new ArrayList<>();
        wording.forEach((backing, sentence) -> {
            long count =
                    counted.stream().filter(run -> run.backing() == backing).count();
            if (count > 0) sentences.add(sentence.replace("%s", Units.count(count, "run")));
        });
        if (sentences.isEmpty()) return;
        findings.add(new Finding("certificates", "", Verdict.VALID, String.join(" ", sentences)));
    }

    /** A check that found a violation, even a waived one, has proved nothing. */
    private void proof(String check) {
        List<WeighedRun> judged = counted.stream()
                .filter(run -> run.checks().stream().anyMatch(check::equalsIgnoreCase))
                .toList();
        List<Place> unproved = judged.stream()
                .filter(run -> !run.proved(check))
                .map(run -> run.place(""))
                .toList();
        String says = judged.isEmpty()
                ? "No counted run performed the check, and the policy demands its proof."
                : "The check passed by a proof in " + Units.count(judged.size() - unproved.size()) + " of "
                        + Units.count(judged.size(), "counted run") + " that performed it; the policy demands all."
                        + (unproved.isEmpty()
                                ? ""
                                : " A result of an older Minos states no proof until you recheck its run.");
        findings.add(new Finding(
                "proved",
                check,
                judged.isEmpty() || !unproved.isEmpty() ? Verdict.UNKNOWN : Verdict.VALID,
                says,
                unproved));
    }

    private String whySkipped(String check) {
        List<String> reasons =
                counted.stream().flatMap(run -> run.whySkipped(check).stream()).toList();
        return reasons.isEmpty()
                ? ""
                : " It could not be applied in " + Units.count(reasons.size(), "run") + ": "
                        + reasons.get(0)
                        + (reasons.get(0).equals(CheckSelection.NOT_LISTED)
                                ? ". Add it there."
                                : ". If it never can on this store, remove it from the policy's checks.");
    }

    /** @param hint sentences that are added if there are too few */
    private void atLeast(String rule, String subject, long count, int least, String hint) {
        findings.add(new Finding(
                rule,
                subject,
                count < least ? Verdict.UNKNOWN : Verdict.VALID,
                tested(count, least) + (count < least ? hint : "")));
    }

    private void amount(Amount amount, long least) {
        long count = counted.stream()
                .mapToLong(run -> amount.in(run.run().judgement()))
                .sum();
        findings.add(new Finding(
                amount.text(),
                "",
                count < least ? Verdict.UNKNOWN : Verdict.VALID,
                amount.words(count) + demands(least)));
    }

    /** A policy does without faults by {@code faults: 0}, or by pinning only scenarios that plan none. */
    private void someFault() {
        if (policy.least().containsKey(Amount.FAULTS)
                || counted.isEmpty()
                || counted.stream().anyMatch(run -> Amount.FAULTS.in(run.run().judgement()) > 0)) {
            return;
        }
        if (policy.scenarios().isEmpty()
                || !policy.scenarios().keySet().stream().allMatch(names::isPinned)
                || counted.stream()
                        .anyMatch(run -> !run.provenance().plannedFaults().isEmpty())) {
            findings.add(new Finding(
                    Amount.FAULTS.text(),
                    "",
                    Verdict.UNKNOWN,
                    "No counted run had a fault that took "
                            + "effect. Run a scenario with faults, or write faults: 0 in the policy."));
        }
    }

    private static String tested(long runs, long least) {
        return "It was tested in " + Units.count(runs, "run") + demands(least);
    }

    private static String demands(long least) {
        return "; the policy demands " + Units.count(least) + ".";
    }

    private void limit(Measure measure, Duration limit) {
        findings.add(new OutageDemand(measure, limit).judge(runs.ownWithStates(), counted));
    }

    /** A run that is compared with itself is never slower, and one with a planted bug is no standard. */
    private List<RecordedRun> baseline() {
        Set<String> own = runs.own().stream().map(run -> run.run().identity()).collect(Collectors.toSet());
        return evidence.baseline().stream()
                .filter(run -> !own.contains(run.identity())
                        && new Provenance(run).plantedBug().isEmpty())
                .toList();
    }

    private void bugs(Bugs bugs) {
        Sensitivity clean =
                new Sensitivity(counted.stream().filter(WeighedRun::clean).count());
        long missing = clean.missing(bugs.oneRunIn(), bugs.confidence());
        String says = String.format(
                Locale.ROOT,
                "%s without a violation would catch a bug that shows in 1 run of %,d with a probability of %s; "
                        + "the policy demands %s.%s",
                Units.count(clean.runs(), "run"),
                bugs.oneRunIn(),
                Sensitivity.percent(clean.seen(bugs.oneRunIn())),
                Sensitivity.percent(bugs.confidence()),
                missing == 0 ? "" : " That takes " + Units.count(missing) + " more, with new seeds.");
        findings.add(new Finding("bugs", "", missing > 0 ? Verdict.UNKNOWN : Verdict.VALID, says));
    }
}
