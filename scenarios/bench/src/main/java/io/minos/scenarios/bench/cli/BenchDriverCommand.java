package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.arrivals.ArrivalBench;
import io.minos.scenarios.bench.grpc.DriverBench;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.store.StoreProgram;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "driver",
        description = {
            "Measures the overhead of the load driver that 'minos run' uses.",
            "It compares the driver, including its proxy and history recording, with a plain gRPC put load in "
                    + "alternating rounds, and reports throughput and CPU time per operation.",
            "With the store 'none', which does nothing, it measures how well open-loop arrivals keep their schedule, "
                    + "and the memory that open requests take."
        },
        footer = {
            "  minos bench driver",
            "  minos bench driver etcd:/opt/etcd/etcd --clients 8 --workload register",
            "  minos bench driver none --rate 5000 --open 2000"
        })
final class BenchDriverCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            defaultValue = "etcd",
            paramLabel = "STORE",
            description = "Store to run against: node (the reference node), etcd (from the PATH), etcd:PATH or "
                    + "none (default: ${DEFAULT-VALUE}).")
    private String store;

    @Option(
            names = "--nodes",
            defaultValue = "3",
            paramLabel = "N",
            description = "Number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--clients",
            defaultValue = "64",
            paramLabel = "N",
            description = "Concurrent requests in each load (default: ${DEFAULT-VALUE}).")
    private int clients;

    @Option(
            names = "--workload",
            paramLabel = "KIND",
            split = ",",
            description = "Comma-separated workloads for the driver, as for 'minos run' (default: those of the smoke "
                    + "scenario).")
    private List<String> workloads = List.of();

    @Option(
            names = "--rate",
            defaultValue = "5000",
            paramLabel = "N",
            description = "Arrivals per second, with the store none (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--open",
            defaultValue = "2000",
            paramLabel = "N",
            description = "Requests that the store none keeps open (default: ${DEFAULT-VALUE}).")
    private int open;

    @Option(
            names = "--rounds",
            defaultValue = "5",
            paramLabel = "N",
            description = "Rounds per load; the median throughput is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--round",
            defaultValue = "3s",
            paramLabel = "TIME",
            description = "Duration of one round (default: ${DEFAULT-VALUE}).")
    private String round;

    @Option(
            names = "--warm-up",
            defaultValue = "10s",
            paramLabel = "TIME",
            description = "Warm-up time per load (default: ${DEFAULT-VALUE}).")
    private String warmUp;

    @Option(
            names = "--out",
            defaultValue = "runs",
            paramLabel = "DIR",
            description = "Directory for the temporary node data and history (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Random seed for the operations (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || clients < 1 || clients > Scenario.CONCURRENCY_MAX) {
            throw new ScenarioException("--rounds must be positive, and --clients 1 to " + Scenario.CONCURRENCY_MAX);
        }
        Duration eachRound = RunOptions.duration(round);
        Duration eachWarmUp = RunOptions.duration(warmUp);
        boolean isNone = store.equals(ArrivalBench.STORE);
        for (String option : isNone ? List.of("--nodes", "--clients", "--workload") : List.of("--rate", "--open")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ScenarioException(option + (isNone ? " does not apply to" : " applies only to")
                        + " the store " + ArrivalBench.STORE);
            }
        }
        if (isNone) {
            try (var scratch = new ScratchDirectory(out)) {
                new ArrivalBench(rate, open, eachRound.multipliedBy(rounds), eachWarmUp, scratch.path, seed)
                        .run(terminal()::println);
            }
            return 0;
        }
        Scenario scenario = new RunPlanner(
                        ENVIRONMENT,
                        RunOptions.NONE
                                .with(RunOption.NODES, nodes)
                                .with(RunOption.RATE, Rate.MAX)
                                .with(RunOption.CONCURRENCY, clients)
                                .with(RunOption.WORKLOAD, workloads))
                .scenario("smoke");
        PrintWriter terminal = terminal();
        StoreProgram program =
                StoreBenchCommand.binaries(List.of(store), terminal).get(store);
        try (var scratch = new ScratchDirectory(out)) {
            new DriverBench(program, scenario, rounds, eachRound, eachWarmUp, scratch.path, seed)
                    .run(terminal::println);
        }
        return 0;
    }
}
