package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.runs.CandidatePattern;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Decides whether a release ships: it finds the candidates, and holds the policy against each one's own runs. */
public final class Gate {
    private Gate() {}

    /**
     * @param picks choose among the builds that fit the policy's targets
     * @param clock says how old the runs are, and which day it is in its zone: waivers run out
     */
    public static Decision decide(Policy policy, Evidence evidence, List<CandidatePattern> picks, Clock clock) {
        Instant now = clock.instant();
        LocalDate today = LocalDate.ofInstant(now, clock.getZone());
        ScenarioNames names = new ScenarioNames(evidence.builtIn());
        Waivers inForce = new Waivers(policy.waivers(), today);
        List<WeighedRun> runs = WeighedRun.all(evidence.runs().runs(), inForce, policy.allowsLostWrites());
        Selection selection =
                new Selection(evidence.runs().runs(), policy.targets().keySet(), picks);
        List<CandidateRuns> candidates = selection.candidates().keySet().stream()
                .map(candidate -> new CandidateRuns(candidate, runs, policy.runLimits(), names, now))
                .toList();

        List<Finding> findings = new ArrayList<>(selection.findings());
        evidence.runs().unusable().stream()
                .filter(each -> !each.isRun())
                .filter(each -> candidates.isEmpty()
                        || candidates.stream().anyMatch(candidate -> candidate.isInvolved(each.provenance())))
                .forEach(empty -> findings.add(new Finding("directories", "", Verdict.UNKNOWN, empty.why())));
        boolean several = candidates.size() > 1 || policy.targets().size() > 1;
        for (CandidateRuns candidate : candidates) {
            String target = several ? selection.candidates().getOrDefault(candidate.candidate(), "") : "";
            Demands.findings(policy, evidence, candidate, today).forEach(finding -> findings.add(finding.of(target)));
            Doubt.findings(new Doubt.Grounds(candidate, policy, evidence, now), today)
                    .forEach(finding -> findings.add(finding.of(target)));
        }
        List<CandidateSummary> summaries = candidates.stream()
                .map(candidate -> CandidateSummary.of(candidate, policy, evidence))
                .toList();
        Sensitivity clean = summaries.stream()
                .map(CandidateSummary::clean)
                .min(Comparator.comparingLong(Sensitivity::runs))
                .orElse(new Sensitivity(0));
        List<WaiverUse> waivers = policy.waivers().stream()
                .map(waiver -> WaiverUse.of(waiver, today, runsWith(waiver, candidates, findings)))
                .toList();
        return new Decision(
                policy.name(),
                today,
                findings,
                waivers,
                clean,
                summaries,
                ListedRun.all(runs, evidence.runs(), candidates, names),
                inForce.triage(candidates.stream()
                        .flatMap(candidate -> candidate.ownWithStates().stream())
                        .toList()));
    }

    private static int runsWith(Waiver waiver, List<CandidateRuns> candidates, List<Finding> findings) {
        if (!waiver.doubt().isEmpty()) {
            return findings.stream()
                    .filter(finding -> finding.isDoubt() && finding.subject().equals(waiver.doubt()))
                    .mapToInt(finding -> finding.places().size())
                    .sum();
        }
        return (int) candidates.stream()
                .flatMap(CandidateRuns::involved)
                .filter(run -> Waivers.concerns(waiver, run))
                .map(run -> WeighedRun.recordingOf(run.run().directory()))
                .distinct()
                .count();
    }
}
