package io.minos.scenarios.gate;

import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.text.RegressionOdds;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.RepeatRate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks the runs of regression scenarios, so that a gate can say how much their passes are worth. */
final class Regressions {
    private static final String DESCRIPTION = "description: \"regression test for ";

    private Regressions() {}

    static RecordedRuns markedIn(RecordedRuns runs) {
        return new RecordedRuns(
                runs.runs().stream()
                        .map(run -> odds(run)
                                .map(odds -> GateEvidence.with(run, RegressionOdds.FACT, odds))
                                .orElse(run))
                        .toList(),
                runs.unusable(),
                runs.copies(),
                runs.copied());
    }

    private static Optional<RegressionOdds> odds(RecordedRun run) {
        return recordedRate(run)
                .map(rate -> new RegressionOdds(rate.failed(), rate.runs(), rate::chanceToMiss))
                .or(() -> Optional.of(RegressionOdds.UNKNOWN).filter(any -> isRegression(run)));
    }

    private static Optional<RepeatRate> recordedRate(RecordedRun run) {
        return run.judgement().run().get(Provenance.REPEAT_RATE) instanceof Map<?, ?> rate
                        && rate.get("failed") instanceof Integer failed
                        && rate.get("runs") instanceof Integer runs
                        && failed >= 0
                        && failed <= runs
                        && runs <= ScenarioFile.REPEAT_MAX
                ? Optional.of(new RepeatRate(failed, runs))
                : Optional.empty();
    }

    /** A run without a rate is known by the description that {@code minos regression} writes. */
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
