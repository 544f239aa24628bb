package io.minos.scenarios.cli;

import io.minos.scenarios.installation.Version;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Unmatched;

/** Adds the command {@code bench}, which comes in a jar of its own. */
final class Benchmarks implements CommandLine.IModelTransformer {
    private static final String COMMAND = "io.minos.scenarios.bench.cli.BenchCommand";

    @Command(name = "bench", description = "Benchmarks stores, or Minos itself. It needs a jar from the release.")
    static final class Missing implements Runnable {
        @Unmatched
        List<String> words = new ArrayList<>();

        @Override
        public void run() {
            throw new ScenarioException("the benchmarks are not installed: put minos-" + Version.MINOS
                    + "-bench.jar of this release into the directory lib of Minos");
        }
    }

    @Override
    public CommandSpec transform(CommandSpec minos) {
        try {
            return minos.addSubcommand("bench", new CommandLine(Class.forName(COMMAND)));
        } catch (ClassNotFoundException e) {
            return minos.addSubcommand("bench", new CommandLine(Missing.class));
        }
    }
}
