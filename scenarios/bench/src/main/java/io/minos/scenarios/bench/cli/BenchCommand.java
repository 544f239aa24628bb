package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.Bench;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "bench",
        subcommands = {BenchGrpcCommand.class, BenchWitnessCommand.class, BenchCheckerCommand.class,
            BenchDriverCommand.class, BenchOverheadCommand.class, BenchDetectionCommand.class,
            BenchStoreMutationsCommand.class},
        description = {
            "Benchmarks stores, or Minos itself.",
            "Without a subcommand, it compares the put and range throughput and latency of the given stores through "
                    + "etcd's JSON gateway, with 256-byte values, in alternating rounds."
        },
        footer = {"  minos bench node etcd", "  minos bench node --nodes 3 --clients 64 --round 5s", "  minos bench grpc", "  minos bench witness", "  minos bench checker",
            "  minos bench driver", "  minos bench overhead", "  minos bench detection",
            "  minos bench store-mutations"})
public final class BenchCommand extends StoreBenchCommand {
    @Option(names = "--clients", split = ",", defaultValue = "1,64", paramLabel = "N",
            description = "Numbers of concurrent clients to measure (default: ${DEFAULT-VALUE}).")
    private List<Integer> clients;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
            description = "Rounds per store; the median throughput is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--round", defaultValue = "3s", paramLabel = "TIME",
            description = "Duration of one round (default: ${DEFAULT-VALUE}).")
    private String round;

    @Option(names = "--warm-up", defaultValue = "3s", paramLabel = "TIME",
            description = "Warm-up time per store before each measurement (default: ${DEFAULT-VALUE}).")
    private String warmUp;

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || nodes.stream().anyMatch(n -> n < 1) || clients.stream().anyMatch(n -> n < 1)) {
            throw new ScenarioException("--rounds, --nodes and --clients must be positive");
        }
        PrintWriter terminal = terminal();
        Map<String, StoreProgram> binaries = binaries(stores, terminal);
        try (var scratch = new ScratchDirectory(out)) {
            var plan = new Bench.Plan(nodes, clients, rounds, RunOptions.duration(round), RunOptions.duration(warmUp), scratch.path, seed);
            new Bench(plan, binaries, terminal::println).run();
        }
        return 0;
    }
}
