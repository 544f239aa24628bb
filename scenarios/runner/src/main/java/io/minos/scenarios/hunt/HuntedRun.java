package io.minos.scenarios.hunt;

import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.pool.Ending;
import java.util.List;
import java.util.Optional;

/**
 * What a hunt remembers of one run.
 *
 * @param outcome its ending without the findings that the baseline accepts
 * @param cause what UNKNOWN runs are grouped by: the check that could not decide
 * @param reason why the run is no pass
 * @param weakerGuarantees how the store's guarantees fall short of the strongest ones; empty if they do not
 * @param excused whether it has violations or lost writes that these guarantees allow
 * @param needsConfirmation whether it has an exit or a hang that may be a bug
 */
record HuntedRun(
        long seed,
        Ending ending,
        Ending outcome,
        String cause,
        String reason,
        Triage triage,
        RunFeatures features,
        String weakerGuarantees,
        boolean excused,
        boolean needsConfirmation) {
    /** The cause of an UNKNOWN run in which every check has decided. */
    static final String NO_CHECK = "no check";

    static HuntedRun judged(CampaignRun run, Triage triage, Judgement judgement, RunFeatures features) {
        Optional<CheckResult> undecided = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.UNKNOWN)
                .findFirst();
        return new HuntedRun(
                run.seed(),
                run.ending(),
                run.outcome(),
                undecided.map(CheckResult::check).orElse(NO_CHECK),
                undecided
                        .filter(check -> !judgement.failed())
                        .map(CheckResult::reason)
                        .orElse(run.doubt().isEmpty() ? judgement.reason() : run.doubt()),
                triage,
                features,
                String.valueOf(judgement.run().getOrDefault(Judge.WEAKER_PROMISES, "")),
                judgement.run().containsKey(Judge.EXCUSED_VIOLATIONS)
                        || !judgement.checksWithLostWrites().isEmpty(),
                !judgement.toConfirm().isEmpty());
    }

    /** Returns a run that has no judgement. The campaign still knows the violations of one that was deleted. */
    static HuntedRun unjudged(CampaignRun run, Triage triage, String reason, RunFeatures features) {
        return new HuntedRun(run.seed(), run.ending(), run.outcome(), "", reason, triage, features, "", false, false);
    }

    String name() {
        return CampaignRun.drawnName(seed);
    }

    /** Returns the run's directory, seen from the hunt's. */
    String path() {
        return CampaignDirectory.RUNS + "/" + name();
    }

    Optional<Triage.Item> item(String id) {
        return triage.fresh().stream().filter(item -> item.id().equals(id)).findFirst();
    }

    /** Returns the symptoms that a finding has in this run; none if the run does not have the finding. */
    List<RunFinding.Sign> symptoms(String id) {
        return triage.all().stream()
                .filter(item -> item.id().equals(id))
                .flatMap(item -> item.finding().symptoms().stream())
                .toList();
    }
}
