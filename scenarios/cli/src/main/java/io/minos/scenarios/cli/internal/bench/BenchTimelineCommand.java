package io.minos.scenarios.cli.internal.bench;

import io.minos.reports.browser.Chromium;
import io.minos.scenarios.bench.TimelineBench;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "timeline",
        description = {
            "Benchmarks the timeline page of a large history.",
            "It measures the time to write the page, and to open, pan and search it in Chromium."
        },
        footer = {"  minos bench timeline", "  minos bench timeline --operations 100000 --rounds 3"})
final class BenchTimelineCommand extends Subcommand {
    @Option(names = "--operations", defaultValue = "1000000", paramLabel = "N",
            description = "Number of operations in the history (default: ${DEFAULT-VALUE}).")
    private int operations;

    @Option(names = "--rounds", defaultValue = "5", paramLabel = "N",
            description = "Number of times to open the page (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--out", defaultValue = "runs", paramLabel = "DIR",
            description = "Directory for the temporary files (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the operations (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (operations < 1 || rounds < 1) throw new ScenarioException("--operations and --rounds must be positive");
        if (Chromium.program().isEmpty()) {
            throw new ScenarioException("bench timeline needs chromium or google-chrome on the PATH: install one");
        }
        try (var scratch = new ScratchDirectory(out)) {
            new TimelineBench(scratch.path, terminal()::println).run(operations, rounds, seed);
            return 0;
        }
    }
}
