package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.WitnessBench;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "witness",
        description = {
            "Benchmarks the certificate of a history with revisions.",
            "It measures reading the history file, searching for the certificate, and replaying it."
        },
        footer = {"  minos bench witness", "  MINOS_JAVA_OPTS=-Xmx4g minos bench witness --operations 250000,500000,1000000"})
final class BenchWitnessCommand extends Subcommand {
    @Option(names = "--operations", split = ",", defaultValue = "100000,1000000", paramLabel = "N",
            description = "Operations per history (default: ${DEFAULT-VALUE}).")
    private List<Integer> operations;

    @Option(names = "--unknown", defaultValue = "1000", paramLabel = "N",
            description = "Indeterminate operations per history (default: ${DEFAULT-VALUE}).")
    private int unknown;

    @Option(names = "--out", defaultValue = "runs", paramLabel = "DIR",
            description = "Directory for the temporary history file (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the operations (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws IOException {
        if (unknown < 0 || operations.stream().anyMatch(count -> count < 1)) throw new ScenarioException("--operations must be positive, and --unknown not negative");
        try (var scratch = new ScratchDirectory(out)) {
            boolean right = new WitnessBench(scratch.path, unknown, seed, terminal()::println).run(operations);
            return right ? 0 : ExitCodes.HARNESS_FAILED;
        }
    }
}
