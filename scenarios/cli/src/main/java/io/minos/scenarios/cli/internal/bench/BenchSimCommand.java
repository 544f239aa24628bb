package io.minos.scenarios.cli.internal.bench;

import io.minos.scenarios.bench.SimBench;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.scenario.ScenarioException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "sim",
        description = {
            "Benchmarks the simulator on one core.",
            "It simulates a 3-node cluster at 100 operations per second, and reports simulated seconds per real "
                    + "second and where the time is spent."
        },
        footer = {"  minos bench sim", "  minos bench sim --seeds 50 --warm-up 50"})
final class BenchSimCommand extends Subcommand {
    @Option(names = "--seeds", defaultValue = "20", paramLabel = "N",
            description = "Number of seeds to measure; each simulates 60 seconds (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(names = "--warm-up", defaultValue = "20", paramLabel = "N",
            description = "Number of seeds to run before measuring (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Override
    public Integer call() {
        if (seeds < 1 || warmUp < 0) {
            throw new ScenarioException("--seeds must be positive, and --warm-up not negative");
        }
        new SimBench(seeds, warmUp, terminal()::println).run();
        return 0;
    }
}
