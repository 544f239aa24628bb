package io.minos.scenarios.cli.results;

import io.minos.reports.gate.CampaignPlan;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.runs.RecordedRuns.Unusable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the runs that campaigns have planned, and that none of their directories has. */
final class MissingRuns {
    private MissingRuns() {}

    /** Returns the runs with an unusable one for each run that is missing. The shards of a campaign need no merge. */
    static RecordedRuns addedTo(RecordedRuns runs, List<CampaignPlan> campaigns) {
        Set<String> accounted = new HashSet<>();
        for (CampaignPlan campaign : campaigns) {
            campaign.runs().stream()
                    .filter(slot -> slot.run().isPresent() || isUnusable(place(campaign, slot), runs))
                    .forEach(slot -> accounted.add(campaign.suiteSha256() + slot.name()));
        }
        List<Unusable> unusable = new ArrayList<>(runs.unusable());
        for (CampaignPlan campaign : campaigns) {
            if (!campaign.unreadable().isEmpty()) {
                unusable.add(new Unusable(campaign.directory(), campaign.unreadable()));
            }
            campaign.runs().stream()
                    .filter(slot -> accounted.add(campaign.suiteSha256() + slot.name()))
                    .forEach(slot -> unusable.add(
                            new Unusable(place(campaign, slot), "The campaign plans this run, and it is missing.")));
            campaign.missingShards().stream()
                    .filter(shard -> accounted.add(campaign.suiteSha256() + shard))
                    .forEach(shard ->
                            unusable.add(new Unusable(campaign.directory(), "Its shard " + shard + " is missing.")));
        }
        return new RecordedRuns(runs.runs(), unusable, runs.copies(), runs.copied());
    }

    private static Path place(CampaignPlan campaign, CampaignPlan.Slot slot) {
        return campaign.directory().resolve("runs").resolve(slot.name());
    }

    private static boolean isUnusable(Path place, RecordedRuns runs) {
        return runs.unusable().stream().anyMatch(run -> run.directory().equals(place));
    }
}
