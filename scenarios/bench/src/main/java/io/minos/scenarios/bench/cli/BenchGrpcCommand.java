package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.grpc.GrpcBench;
import io.minos.scenarios.bench.grpc.Plan;
import io.minos.scenarios.bench.grpc.Work;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "grpc",
        description = {
            "Benchmarks stores through etcd's gRPC API.",
            "It measures 256-byte puts, linearizable and serializable single-key ranges, and the latency from a put "
                    + "to its watch event. The stores take turns in alternating rounds."
        },
        footer = {"  minos bench grpc --quick", "  minos bench grpc --nodes 3 --clients 64 --time-limit 1m", "  minos bench grpc node etcd --tls --auth"})
final class BenchGrpcCommand extends StoreBenchCommand {
    @Option(names = "--work", split = ",", defaultValue = "put,range,serial", paramLabel = "WORK",
            description = "Requests to measure: put, range (linearizable) or serial (serializable range) "
                    + "(default: ${DEFAULT-VALUE}).")
    private List<String> works;

    @Option(names = "--clients", split = ",", defaultValue = "1,64,512", paramLabel = "N",
            description = "Numbers of concurrent requests to measure (default: ${DEFAULT-VALUE}).")
    private List<Integer> clients;

    @Option(names = "--connections", defaultValue = "8", paramLabel = "N",
            description = "Number of connections that the clients share, spread across the nodes "
                    + "(default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
            description = "Rounds per store; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--time-limit", defaultValue = "5m", paramLabel = "TIME",
            description = "Total time, divided among all warm-ups and rounds. Node startup is not counted "
                    + "(default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = "--warm-up", defaultValue = "20s", paramLabel = "TIME",
            description = "Warm-up time per cluster, which counts toward --time-limit. The reference node needs it "
                    + "for JIT compilation (default: ${DEFAULT-VALUE}).")
    private String warmUp;

    @Option(names = "--quick",
            description = "Measure one node with 64 clients for one round, in 40 seconds. Overrides --nodes, "
                    + "--clients, --rounds, --time-limit and --warm-up.")
    private boolean quick;

    @Option(names = "--watch-rate", defaultValue = "500", paramLabel = "N",
            description = "Puts per second while watch latency is measured; 0 skips that measurement "
                    + "(default: ${DEFAULT-VALUE}).")
    private int watchRate;

    @Option(names = "--tls", description = "Connect the clients over TLS.")
    private boolean tls;

    @Option(names = "--auth", description = "Enable authentication; the clients send a token.")
    private boolean auth;

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || connections < 1 || nodes.stream().anyMatch(n -> n < 1) || clients.stream().anyMatch(n -> n < 1)) {
            throw new ScenarioException("--rounds, --connections, --nodes and --clients must be positive");
        }
        if (watchRate < 0 || watchRate > 100_000) {
            throw new ScenarioException("--watch-rate must be 0 to 100000");
        }
        PrintWriter terminal = terminal();
        Map<String, StoreProgram> binaries = binaries(stores, terminal);
        plan(out).round(binaries.size()); // is there time enough, before anything is made
        try (var scratch = new ScratchDirectory(out)) {
            new GrpcBench(plan(scratch.path), binaries, terminal::println).run();
        }
        return 0;
    }

    private Plan plan(Path directory) {
        List<Work> works = this.works.stream().map(BenchGrpcCommand::work).toList();
        return quick ? new Plan(List.of(1), works, List.of(64), connections, 1, Duration.ofSeconds(40), Duration.ofSeconds(12), watchRate, tls, auth, directory, seed)
                : new Plan(nodes, works, clients, connections, rounds, RunOptions.duration(timeLimit), RunOptions.duration(warmUp), watchRate, tls, auth, directory, seed);
    }

    private static Work work(String name) {
        return Work.named(name).orElseThrow(() -> new ScenarioException("--work cannot be \"" + name + "\"; allowed are put, range, serial"));
    }
}
