package io.minos.scenarios.suite;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.reports.Reports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;

/** Finds the runs without a result that a rerun must not replace, because they may have shown a bug. */
final class LostRuns {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);

    private LostRuns() {}

    /** Returns whether a run was started, is not known to have passed or failed, and is no longer in its place. */
    static boolean hasDisappeared(CampaignRun run, Path place) {
        return switch (run.ending()) {
            case UNKNOWN, FAILED -> Files.notExists(place);
            case MISSING -> !run.started().isEmpty() && Files.notExists(place);
            case ELSEWHERE, VALID, INVALID -> false;
        };
    }

    /** Returns the record that such a run keeps; empty if it has a result, or may be done again. */
    static Optional<CampaignRun> record(CampaignRun run, Path place) {
        if (Files.exists(place.resolve(Reports.RESULT)) || run.ending() == Ending.INVALID) {
            return Optional.empty();
        } else if (hasDisappeared(run, place) || (run.ending() == Ending.UNKNOWN && !run.started().isEmpty())) {
            return Optional.of(run.undecided(run.started(), "It was started and has disappeared. Restore it."));
        }
        return violation(Reports.history(place)).map(check -> run.undecided("", "It ended without a result, and its "
                + "history violates " + check + ". Run minos check on its directory."));
    }

    private static Optional<String> violation(Path history) {
        try {
            return !Files.exists(history) ? Optional.empty() : new Judge(ForkJoinPool.commonPool(), TIME_PER_CHECK)
                    .firstViolation(HistoryReader.read(history)).map(result -> result.check());
        } catch (HarnessFailure tooShort) {
            return Optional.empty();
        }
    }
}
