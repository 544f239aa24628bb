package io.minos.scenarios.launch;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.reports.Reports;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.os.build.CandidateBuild;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.BuildSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compares the builds that targets start now with the runs of a campaign or hunt that is to be resumed. */
public final class TargetBuilds {
    private TargetBuilds() {}

    public static CandidateBuild of(RunEnvironment environment, Scenario.Cluster cluster) {
        return cluster.isMaelstrom()
                ? CandidateBuild.of(source(environment, cluster))
                : CandidateBuild.of(environment.program(cluster.target()));
    }

    /** Returns the settings with which the cluster's store would run. */
    public static Map<String, String> settings(RunEnvironment environment, Scenario.Cluster cluster) {
        return BuildSettings.of(cluster.target(), cluster.flags(), source(environment, cluster));
    }

    private static BuildSource source(RunEnvironment environment, Scenario.Cluster cluster) {
        if (!cluster.isMaelstrom()) {
            return BuildSource.of(environment.program(cluster.target()));
        }
        MaelstromProgram program = MaelstromFile.of(cluster);
        return BuildSource.of(program.title(), program.command(), program.directory());
    }

    /**
     * Returns the rest of a sentence about a campaign, if one of its runs is no evidence for the present build.
     *
     * @param builds returns those that a target's runs may begin with; none if they are not to be compared
     */
    static Optional<String> objection(Path campaign, Function<String, List<CandidateBuild>> builds) {
        Map<String, List<CandidateBuild>> byTarget = new HashMap<>();
        try {
            for (CampaignRun run : CampaignDirectory.runsIn(campaign)) {
                Path result = campaign.resolve(CampaignDirectory.RUNS)
                        .resolve(run.name())
                        .resolve(Reports.RESULT);
                Optional<String> objection = !Files.exists(result)
                        ? Optional.empty()
                        : CandidateBuild.objection(
                                byTarget.computeIfAbsent(run.target(), builds),
                                new Provenance(JudgementFile.read(result).run()));
                if (objection.isPresent()) {
                    return Optional.of("has the run " + run.name() + ", which is no evidence for the store's present "
                            + "build (" + objection.get() + ")");
                }
            }
        } catch (HarnessFailure unreadable) {
            // Opening the campaign reports that.
        }
        return Optional.empty();
    }
}
