package io.minos.reports.gate;

import io.minos.reports.runs.RecordedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What one campaign directory says was to be run, and which of these runs the gate was given.
 *
 * @param suiteSha256 the same for all shards of a suite, and for their merge
 * @param runs of the whole suite, whichever shard this is
 * @param unreadable why its record cannot be read; empty if it can
 * @param missingShards of a hunt, the shards that are in none of the gate's directories
 * @param set the values of a hunt's {@code --set}; empty if it has none, or did not record them
 * @param copiedFrom the suite's name if the directory has only copies of its runs; otherwise empty
 */
public record CampaignPlan(
        Path directory,
        String suiteSha256,
        List<Slot> runs,
        String unreadable,
        List<String> missingShards,
        String set,
        String copiedFrom) {
    public CampaignPlan {
        runs = List.copyOf(runs);
        missingShards = List.copyOf(missingShards);
    }

    public CampaignPlan(
            Path directory, String suiteSha256, List<Slot> runs, String unreadable, List<String> missingShards) {
        this(directory, suiteSha256, runs, unreadable, missingShards, "", "");
    }

    public CampaignPlan(Path directory, String suiteSha256, List<Slot> runs, String unreadable) {
        this(directory, suiteSha256, runs, unreadable, List.of());
    }

    public CampaignPlan lacking(List<String> shards) {
        return new CampaignPlan(directory, suiteSha256, runs, unreadable, shards, set, copiedFrom);
    }

    /**
     * One run of the suite.
     *
     * @param target as the suite names it
     * @param violationLost whether the campaign recorded it as invalid, and the gate was not given that run
     * @param disappeared whether the campaign started it, recorded neither a pass nor a violation, and has it no more
     */
    public record Slot(
            String name, String target, Optional<RecordedRun> run, boolean violationLost, boolean disappeared) {
        public Slot(String name, String target, Optional<RecordedRun> run, boolean violationLost) {
            this(name, target, run, violationLost, false);
        }
    }
}
