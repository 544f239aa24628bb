package io.minos.scenarios.cli.internal.bench;

import io.minos.scenarios.bench.Bench;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.internal.run.Destination;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "bench",
        subcommands = {BenchGrpcCommand.class, BenchSimCommand.class, BenchTxnCommand.class, BenchWitnessCommand.class, BenchCheckerCommand.class, BenchMutationsCommand.class,
            BenchTimelineCommand.class, BenchDriverCommand.class, BenchDetectionCommand.class},
        description = {
            "Benchmarks stores, or Minos itself.",
            "Without a subcommand, it compares the put and range throughput and latency of the given stores through "
                    + "etcd's JSON gateway, with 256-byte values, in alternating rounds."
        },
        footer = {"  minos bench node etcd", "  minos bench node --nodes 3 --clients 64 --round 5s", "  minos bench grpc", "  minos bench sim", "  minos bench txn", "  minos bench witness", "  minos bench checker",
            "  minos bench mutations", "  minos bench timeline", "  minos bench driver", "  minos bench detection"})
public final class BenchCommand extends Subcommand {
    private static final Set<String> SPEAK_ETCD = Set.of("reference", "etcd");

    @Parameters(arity = "0..*", defaultValue = "node etcd", split = " ", paramLabel = "STORE",
            description = "Stores to measure: node (the reference node), etcd (from the PATH) or etcd:PATH "
                    + "(default: ${DEFAULT-VALUE}).")
    private List<String> stores;

    @Option(names = "--nodes", split = ",", defaultValue = "1,3", paramLabel = "N",
            description = "Cluster sizes to measure (default: ${DEFAULT-VALUE}).")
    private List<Integer> nodes;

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

    @Option(names = "--out", defaultValue = "runs", paramLabel = "DIR",
            description = "Directory for the nodes' temporary data; put it on the disk you want to measure "
                    + "(default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "Random seed for the keys (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || nodes.stream().anyMatch(n -> n < 1) || clients.stream().anyMatch(n -> n < 1)) {
            throw new ScenarioException("--rounds, --nodes and --clients must be positive");
        }
        PrintWriter terminal = terminal();
        Map<String, StoreProgram> binaries = binaries(stores, terminal);
        Path directory = Destination.temporary(out);
        try {
            var plan = new Bench.Plan(nodes, clients, rounds, Overrides.duration(round), Overrides.duration(warmUp), directory, seed);
            new Bench(plan, binaries, terminal::println).run();
        } finally {
            FileTrees.delete(directory);
        }
        return 0;
    }

    /** A store that is not here is left out, and said to be; with none left there is nothing to do. */
    static Map<String, StoreProgram> binaries(List<String> stores, PrintWriter terminal) {
        Map<String, StoreProgram> binaries = new LinkedHashMap<>();
        for (String store : stores) {
            String target = store.equals("node") ? "reference" : store;
            if (!Stores.isTarget(target) || !SPEAK_ETCD.contains(target.split(":", 2)[0])) {
                throw new ScenarioException("there is no store \"" + store + "\"; there are node, etcd, etcd:PATH");
            }
            try {
                StoreProgram program = Stores.program(target);
                binaries.put(store, program);
                terminal.println(store + ": " + (program.name() + " " + program.version()).strip());
            } catch (IOException e) {
                terminal.println(store + ": not measured, " + e.getMessage());
            }
        }
        if (binaries.isEmpty()) {
            throw new ScenarioException("there is nothing to measure");
        }
        return binaries;
    }
}
