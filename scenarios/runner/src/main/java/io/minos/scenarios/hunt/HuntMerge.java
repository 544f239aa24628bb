package io.minos.scenarios.hunt;

import io.minos.checker.history.HarnessFailure;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Merge;
import io.minos.scenarios.hunt.HuntJson.Origin;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Adds the shrunk findings and the hunt's page to a directory in which {@link Merge} has joined the runs of hunts. */
public final class HuntMerge {
    private HuntMerge() {}

    /**
     * Checks the hunts before anything is written.
     *
     * @throws ScenarioException one line that says in what two of them differ, which {@link Merge} cannot tell
     * @throws HarnessFailure one line, if one of their files is damaged
     */
    public static void requireMergeable(List<Path> directories) throws IOException {
        Map<Path, HuntSubject> subjects = new LinkedHashMap<>();
        for (Path hunt : huntsBelow(directories)) {
            HuntSubject subject = HuntJson.origin(hunt).subject();
            subjects.forEach((earlier, other) -> {
                List<String> differences = subject.differences(other);
                if (!differences.isEmpty()) {
                    throw new ScenarioException("the hunts in " + earlier + " and " + hunt + " differ in "
                            + String.join(" and ", differences) + ", so they cannot be merged");
                }
            });
            subjects.put(hunt, subject);
            readFeatures(hunt.resolve(CampaignDirectory.RUNS));
        }
    }

    private static void readFeatures(Path runs) throws IOException {
        FileTrees.entries(runs).stream()
                .map(run -> run.resolve(RunFeatures.FILE))
                .filter(Files::exists)
                .forEach(file -> HuntJson.read(file, RunFeatures.class));
    }

    /** @param baseline applies to all runs, whichever baseline their own hunts had */
    public static HuntResult complete(
            Path out, CampaignState joined, List<Path> directories, Baseline baseline, Consumer<String> console)
            throws IOException {
        Map<Path, Origin> hunts = new LinkedHashMap<>();
        for (Path hunt : huntsBelow(directories)) {
            Origin origin = HuntJson.origin(hunt);
            if (origin.subject().sha256().equals(joined.suiteSha256())) {
                hunts.put(hunt, origin);
            }
        }
        Origin first = hunts.values().stream()
                .min(Comparator.comparingLong(Origin::firstSeed))
                .orElseThrow(() ->
                        new HarnessFailure("the runs are joined in " + out + ", but no hunt has its " + HuntJson.FILE));
        for (Path hunt : hunts.keySet()) {
            copyFindings(hunt, out);
        }
        try (var directory =
                HuntDirectory.open(out, first.subject(), joined, OptionalLong.empty(), first::firstSeed, baseline)) {
            directory.replaceEffort(
                    hunts.values().stream().map(Origin::effortSoFar).reduce(HuntEffort.NONE, HuntEffort::plus));
            new HuntConsole(directory, console).close("The hunts are joined.");
            return HuntResult.of(directory.state());
        }
    }

    private static List<Path> huntsBelow(List<Path> directories) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path directory : directories) {
            found.addAll(CampaignDirectory.below(directory));
        }
        return found.stream()
                .filter(campaign -> Files.exists(campaign.resolve(HuntJson.FILE)))
                .toList();
    }

    /** Of a finding that several hunts have shrunk, the first result is kept. */
    private static void copyFindings(Path hunt, Path out) throws IOException {
        for (Path finding : FileTrees.entries(hunt.resolve(HuntDirectory.FINDINGS))) {
            Path copy = out.resolve(HuntDirectory.FINDINGS)
                    .resolve(finding.getFileName().toString());
            if (Files.exists(finding.resolve(ShrunkFinding.FILE)) && !Files.exists(copy.resolve(ShrunkFinding.FILE))) {
                FileTrees.copy(finding, copy);
            }
        }
    }
}
