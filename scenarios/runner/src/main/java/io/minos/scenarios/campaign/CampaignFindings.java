package io.minos.scenarios.campaign;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.StoreTarget;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The findings of a campaign's runs. They come from the runs' results, so each process can apply another baseline. */
final class CampaignFindings {
    private final Baseline baseline;
    private final Map<String, List<RunFinding>> byRun = new HashMap<>();

    CampaignFindings(Baseline baseline) {
        this.baseline = baseline;
    }

    /** Records the findings of a run, and returns the run with its ending. */
    CampaignRun judged(CampaignRun planned, Judgement judgement) {
        byRun.put(planned.name(), RunFindings.of(judgement));
        CampaignRun run = planned.judged(baseline.recordIn(judgement));
        Ending outcome = Ending.of(judgement, baseline);
        return outcome == run.ending()
                ? run
                : run.countedAs(outcome, RunFindings.doubt(judgement).orElse(""));
    }

    /** Does the same for an INVALID run of which only the fingerprints are left. They are too little for a pass. */
    CampaignRun deleted(CampaignRun run) {
        String store = StoreTarget.parse(run.target()).kind();
        List<RunFinding> findings = run.fingerprints().stream()
                .map(text -> RunFinding.ofFingerprint(store, Fingerprint.of(text), run.sentence()))
                .toList();
        byRun.put(run.name(), findings);
        return !findings.isEmpty() && findings.stream().allMatch(baseline::accepts)
                ? run.countedAs(Ending.MISSING, "its result was deleted")
                : run.countedAs(null, "");
    }

    Triage of(CampaignRun run) {
        return Triage.of(Map.of("", byRun.getOrDefault(run.name(), List.of())), baseline);
    }

    /** Only a whole campaign calls an entry of the baseline unused, because the other runs may need it. */
    Triage of(CampaignState campaign) {
        Map<String, List<RunFinding>> runs = new LinkedHashMap<>();
        campaign.runs().forEach(run -> runs.put(run.name(), byRun.getOrDefault(run.name(), List.of())));
        Triage triage = Triage.of(runs, baseline);
        boolean isWhole = !runs.isEmpty()
                && byRun.keySet().containsAll(runs.keySet())
                && campaign.shard().equals(Shard.WHOLE)
                && campaign.missingShards().isEmpty();
        return isWhole ? triage : new Triage(baseline, triage.fresh(), triage.known(), List.of());
    }
}
