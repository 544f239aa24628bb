package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.internal.finding.Baseline;
import io.minos.reports.internal.finding.Triage;
import io.minos.reports.plot.Units;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Whether the release ships, and why.
 *
 * @param policy the name of its file
 * @param day the decision is of; it depends on it, since waivers run out
 * @param findings what speaks against it first
 * @param clean the counted runs without any violation, of the candidate that has fewest
 * @param candidates what it is about; none if the gate could not tell
 * @param runs all that the gate was given, counted or not
 * @param triage the bugs in the candidates' runs
 */
public record Decision(String policy, LocalDate day, List<Finding> findings, List<WaiverUse> waivers, Sensitivity clean,
        List<CandidateSummary> candidates, List<ListedRun> runs, Triage triage) {
    public Decision {
        findings = findings.stream().sorted(Comparator.comparing(Finding::verdict).reversed()).toList();
        waivers = List.copyOf(waivers);
        candidates = List.copyOf(candidates);
        runs = List.copyOf(runs);
    }

    /** Creates a decision that does not group its violations. */
    public Decision(String policy, LocalDate day, List<Finding> findings, List<WaiverUse> waivers, Sensitivity clean,
            List<CandidateSummary> candidates, List<ListedRun> runs) {
        this(policy, day, findings, waivers, clean, candidates, runs, Triage.of(Map.of(), Baseline.NONE));
    }

    /** Without candidates and runs. */
    public Decision(String policy, LocalDate day, List<Finding> findings, List<WaiverUse> waivers, Sensitivity clean) {
        this(policy, day, findings, waivers, clean, List.of(), List.of());
    }

    /** VALID: it ships; INVALID: it does not; UNKNOWN: there is not enough evidence. The exit codes are the same. */
    public Verdict verdict() {
        return findings.stream().map(Finding::verdict).reduce(Verdict.VALID, Verdict::and);
    }

    public String words() {
        return switch (verdict()) {
            case VALID -> "SHIP";
            case INVALID -> "DO NOT SHIP";
            case UNKNOWN -> "NOT ENOUGH EVIDENCE";
        };
    }

    /** Returns the words, and for a SHIP that rests on waivers how many: {@code SHIP WITH 2 WAIVERS}. */
    public String headline() {
        long count = waiversInForce().stream().map(use -> use.waiver().subject()).distinct().count();
        return restsOnWaivers() ? "SHIP WITH " + Units.count(count) + (count == 1 ? " WAIVER" : " WAIVERS") : words();
    }

    boolean restsOnWaivers() {
        return verdict() == Verdict.VALID && !waiversInForce().isEmpty();
    }

    List<WaiverUse> waiversInForce() {
        return waivers.stream().filter(use -> use.state() == WaiverUse.State.IN_FORCE).toList();
    }

    /** Returns the findings that keep the release back. */
    List<Finding> reasons() {
        return findings.stream().filter(finding -> finding.verdict() != Verdict.VALID).toList();
    }

    /** One sentence. */
    public String sentence() {
        int unwaivedKnown = waivers.isEmpty() ? triage.known().size() : 0;
        int bugs = verdict() == Verdict.INVALID ? triage.fresh().size() + unwaivedKnown : 0;
        long count = bugs + findings.stream()
                .filter(finding -> finding.verdict() == verdict() && (bugs == 0 || !finding.isViolation())).count();
        String names = candidates.isEmpty() ? "this release" : candidates.stream()
                .map(summary -> summary.candidate().name()).collect(Collectors.joining(" and "));
        return switch (verdict()) {
            case VALID -> "The runs of " + names + (restsOnWaivers()
                    ? " meet the policy only because violations are waived." : " meet all that the policy demands.");
            case INVALID -> Units.count(count, "finding") + (count == 1 ? " speaks" : " speak") + " against "
                    + (candidates.size() > 1 ? "this release" : names)
                    + (unwaivedKnown == 0 ? "." : "; a known bug does so until a waiver or a baseline accepts it.");
            case UNKNOWN -> candidates.isEmpty()
                    ? "The gate cannot attribute the runs to one candidate. Test the build that ships."
                    : Units.count(count, "demand") + (count == 1 ? " is" : " are") + " not met yet for "
                            + (candidates.size() > 1 ? "this release" : names) + ".";
        };
    }
}
