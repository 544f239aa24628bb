package io.minos.scenarios.cli.run;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Merge;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.hunt.HuntMerge;
import io.minos.scenarios.launch.CampaignRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "merge",
        description = {
            "Merges the shards of a campaign or a hunt.",
            "The order does not matter, and duplicate runs count once."
        },
        footer = {
            "  minos merge nightly --out whole    # merge all shards under nightly",
            "  minos merge shard-1-of-2 shard-2-of-2 --out whole",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown or incomplete, 254 usage error,",
            "  255 harness error."
        })
public final class MergeCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "DIR",
            description = "Shard directories, or directories that contain them.")
    private List<Path> directories;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Directory for the merged result: new, empty, or that of an earlier merge.")
    private Path out;

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Override
    public Integer call() throws IOException {
        Baseline accepted = baseline.read();
        HuntMerge.requireMergeable(directories);
        CampaignState joined = Merge.into(out, directories);
        if (joined.isHunt()) {
            return HuntMerge.complete(out, joined, directories, accepted, terminal()::println)
                    .exitCode();
        }
        try (var campaign = CampaignDirectory.open(out, joined, accepted)) {
            return CampaignRuns.concluded(campaign, out, terminal());
        }
    }
}
