package io.minos.reports.gate;

import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Everything that a gate decides from, apart from its policy.
 *
 * @param campaigns those that the runs belong to, and those that lie among them
 * @param baseline the runs that the policy's performance is compared with; none, if it compares nothing
 * @param builtIn the scenarios that come with Minos, by their names in lower case
 */
public record Evidence(
        RecordedRuns runs,
        List<CampaignPlan> campaigns,
        List<RecordedRun> baseline,
        Map<String, BuiltInScenario> builtIn) {
    public Evidence {
        campaigns = List.copyOf(campaigns);
        baseline = List.copyOf(baseline);
        builtIn = Map.copyOf(builtIn);
    }

    /** @param faultKinds by which a run without a digest is recognised as some other scenario */
    public record BuiltInScenario(String sha256, Set<String> faultKinds, Duration duration) {
        public BuiltInScenario {
            faultKinds = Set.copyOf(faultKinds);
        }
    }
}
