package io.minos.scenarios.cli;

import io.minos.scenarios.hunt.HuntMerge;
import io.minos.scenarios.suite.CampaignState;
import io.minos.scenarios.suite.Merge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "merge",
        description = "Joins the shards of a campaign or a hunt, in any order; a run that is there twice counts once.",
        footer = {
            "  minos merge nightly --out whole                     all shards below nightly",
            "  minos merge shard-1-of-2 shard-2-of-2 --out whole",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown or not complete, 254 usage, 255 the harness failed."
        })
final class MergeCommand extends Subcommand {
    @Parameters(arity = "1..*", paramLabel = "DIR", description = "Directories of campaigns, or with such below them.")
    private List<Path> directories;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Where the whole campaign is put: new, empty, or of an earlier merge.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        CampaignState joined = Merge.into(out, directories);
        return joined.isHunt() ? HuntCommand.concluded(HuntMerge.complete(out, joined, directories), terminal())
                : CampaignCommand.concluded(joined, out, terminal());
    }
}
