package io.minos.scenarios.hunt;

import io.minos.checker.history.HarnessFailure;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.hunt.HuntJson.Origin;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.CampaignState;
import io.minos.scenarios.suite.Merge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Adds the shrunk findings and the hunt's page to a directory in which {@link Merge} has joined the runs of hunts. */
public final class HuntMerge {
    private HuntMerge() {}

    public static HuntResult complete(Path out, CampaignState joined, List<Path> directories) throws IOException {
        Map<Path, Origin> hunts = new LinkedHashMap<>();
        for (Path hunt : huntsBelow(directories)) {
            Origin origin = HuntJson.origin(hunt);
            if (origin.subject().sha256().equals(joined.suiteSha256())) {
                hunts.put(hunt, origin);
            }
        }
        Origin first = hunts.values().stream().min(Comparator.comparingLong(Origin::firstSeed)).orElseThrow(() ->
                new HarnessFailure("the runs are joined in " + out + ", but no hunt has its " + HuntJson.FILE));
        for (Path hunt : hunts.keySet()) {
            copyFindings(hunt, out);
        }
        try (var directory = HuntDirectory.open(out, first.subject(), joined, OptionalLong.empty(), first::firstSeed)) {
            return HuntResult.of(directory.state(), out, "The hunts are joined.");
        }
    }

    private static List<Path> huntsBelow(List<Path> directories) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path directory : directories) {
            found.addAll(CampaignDirectory.below(directory));
        }
        return found.stream().filter(campaign -> Files.exists(campaign.resolve(HuntJson.FILE))).toList();
    }

    /** Of a finding that several hunts have shrunk, the first result is kept. */
    private static void copyFindings(Path hunt, Path out) throws IOException {
        for (Path finding : HuntDirectory.findingsIn(hunt)) {
            Path copy = out.resolve(HuntDirectory.FINDINGS).resolve(finding.getFileName().toString());
            if (Files.exists(finding.resolve(ShrunkFinding.FILE)) && !Files.exists(copy.resolve(ShrunkFinding.FILE))) {
                FileTrees.copy(finding, copy);
            }
        }
    }
}
