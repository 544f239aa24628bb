package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.storemutation.StoreMutationBench;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "store-mutations",
        description = {
            "Tests the workloads and faults with mutants of a small, correct store.",
            "It runs Minos on each mutant until the first INVALID, and lists the survivors. The same command resumes "
                    + "an interrupted benchmark. It needs a checkout."
        },
        footer = {
            "  minos bench store-mutations --sample 20",
            "  minos bench store-mutations --control",
            "  minos bench store-mutations --minos ../older --out runs/older"
        })
final class BenchStoreMutationsCommand extends Subcommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description = "Mutants, or runs of the control, to try even if they have a result.")
    private List<String> names = List.of();

    @Option(
            names = "--sample",
            defaultValue = "300",
            paramLabel = "N",
            description = "Without NAME: number of mutants (default: ${DEFAULT-VALUE}).")
    private int sample;

    @Option(names = "--list", description = "Print all mutants in the order of the sample, and run nothing.")
    private boolean list;

    @Option(
            names = "--control",
            description = "Run the unchanged store with all workloads under each fault, and sweep it.")
    private boolean control;

    @Option(names = "--pairs", description = "With --control: give each pair of workload and fault its own run.")
    private boolean pairs;

    @Option(
            names = "--minos",
            paramLabel = "DIR",
            description = "Built checkout of the Minos to measure (default: this one).")
    private Optional<Path> minos = Optional.empty();

    @Option(
            names = "--out",
            defaultValue = "runs/store-mutations",
            paramLabel = "DIR",
            description = "Directory for the mutants and their results (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Random seed for the sample and the runs (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (sample < 1) throw new ScenarioException("--sample must be positive, not " + sample);
        if (pairs && !control) throw new ScenarioException("--pairs requires --control");
        if (list && (control || !names.isEmpty())) throw new ScenarioException("--list takes no --control or NAME");
        Path home = Path.of(System.getProperty(Launcher.HOME_PROPERTY, "."))
                .toAbsolutePath()
                .normalize();
        try (var bench = new StoreMutationBench(
                home,
                minos.orElse(home).toAbsolutePath().normalize(),
                out.toAbsolutePath(),
                seed,
                terminal()::println)) {
            if (control) return bench.control(names, pairs) ? 0 : ExitCodes.HARNESS_FAILED;
            if (list) {
                bench.list();
            } else {
                bench.mutate(names, sample);
            }
            return 0;
        }
    }
}
