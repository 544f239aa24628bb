package io.minos.scenarios.policy;

import io.minos.reports.internal.RegressionOdds;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.runner.internal.ScenarioCopy;
import io.minos.scenarios.shrink.RepeatRate;
import io.minos.scenarios.suite.CampaignPlans;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks the runs of regression scenarios, so that a gate can say how much their passes are worth. */
final class Regressions {
    private static final String DESCRIPTION = "description: \"regression test for ";

    /** By the directories of campaigns, and then by the names of scenarios. */
    private final Map<Path, Map<String, RepeatRate>> rates = new HashMap<>();

    private Regressions() {}

    static RecordedRuns markedIn(RecordedRuns runs) {
        var regressions = new Regressions();
        return new RecordedRuns(runs.runs().stream().map(run -> regressions.odds(run)
                .map(odds -> GateEvidence.with(run, RegressionOdds.FACT, odds)).orElse(run)).toList(),
                runs.unusable(), runs.copies(), runs.copied());
    }

    private Optional<RegressionOdds> odds(RecordedRun run) {
        Path campaign = run.directory().toAbsolutePath().resolve("../..").normalize();
        RepeatRate rate = rates.computeIfAbsent(campaign, CampaignPlans::repeatRates).get(run.scenario());
        if (rate != null) {
            return Optional.of(new RegressionOdds(rate.failed(), rate.runs(), rate::chanceToMiss));
        }
        return isRegression(run) ? Optional.of(RegressionOdds.UNKNOWN) : Optional.empty();
    }

    /** Outside a campaign, only the description that {@code minos regression} writes is left. */
    private static boolean isRegression(RecordedRun run) {
        Path file = run.directory().resolve(ScenarioCopy.FILE);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.startsWith(DESCRIPTION));
        } catch (IOException e) {
            return false;
        }
    }
}
