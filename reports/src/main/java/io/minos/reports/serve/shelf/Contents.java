package io.minos.reports.serve.shelf;

import java.util.List;

/**
 * All that lies below the directory, at one moment.
 *
 * @param runs that were judged, the newest first
 * @param others what is no run, or none that can be read
 * @param reports of hunts, campaigns, gates and comparisons
 */
public record Contents(List<JudgedRun> runs, List<UnderWay> underWay, List<NoRun> others, List<ManyRuns> reports) {
    public Contents {
        runs = List.copyOf(runs);
        underWay = List.copyOf(underWay);
        others = List.copyOf(others);
        reports = List.copyOf(reports);
    }
}
