package io.minos.scenarios.campaign;

import io.minos.reports.Reports;
import io.minos.scenarios.pool.Ending;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the runs without a result that a rerun must not replace, because they may have shown a bug. */
final class LostRuns {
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
        } else if (hasDisappeared(run, place)
                || (run.ending() == Ending.UNKNOWN && !run.started().isEmpty())) {
            return Optional.of(run.undecided(run.started(), "It was started and has disappeared. Restore it."));
        }
        return Optional.empty();
    }
}
