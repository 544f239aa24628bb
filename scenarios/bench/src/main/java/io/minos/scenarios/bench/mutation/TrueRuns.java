package io.minos.scenarios.bench.mutation;

import io.minos.reports.RunFacts;
import io.minos.scenarios.maelstrom.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs that record true histories of real processes: of each store and each Maelstrom workload, with and without timeouts. */
public final class TrueRuns {
    /** Every workload; a store leaves out those that it does not support. */
    private static final String LOAD = """
            workloads:
              - {kind: register, keys: 3, operationsPerKey: 30}
              - {kind: readers, rate: 3}
              - {kind: set, elementsPerSet: 15}
              - {kind: txn, groups: 2, transactionsPerGroup: 20}
              - {kind: sessions, rate: 5}
              - {kind: lease}
              - {kind: lock}
              - {kind: lock-service}
              - {kind: election}
              - {kind: maintenance, share: 2, updateLearners: false}
              - {kind: api}
              - {kind: auth, rangesInWrites: false}
              - {kind: watch, streams: 6, old: 1, perStream: 3}
            concurrency: 10
            rate: 100
            timeout: 1s
            compactEvery: 4s
            duration: 10s
            """;
    /** A paused node answers late, and no store here may lose a write for it. */
    private static final String TIMEOUTS = "faults: [{kind: pause, target: %s, at: 3s, for: 2s}]\n";

    /** @param arguments of {@code minos}, without {@code --out} and {@code --seed} */
    public record Command(String name, List<String> arguments) {}

    private TrueRuns() {}

    /**
     * @param etcd the target, as {@code --target} takes it
     * @param directory for the scenario files
     */
    public static List<Command> all(String etcd, Path directory) throws IOException {
        List<Command> commands = new ArrayList<>();
        Path example = Path.of(System.getProperty("minos.home", ".")).resolve("examples/http-store").toAbsolutePath();
        String adapter = Stream.of("start: python3 " + RunFacts.quoted(example.resolve("store.py").toString())
                        + " --name {name} --port {port} --peer-port {peer-port} --cluster {cluster} --data {data}",
                "adapter: python3 " + RunFacts.quoted(example.resolve("adapter.py").toString()) + " {host} {port}")
                .collect(Collectors.joining("\n  ", "cluster:\n  ", "\n"));
        for (boolean timeouts : new boolean[] {false, true}) {
            String suffix = timeouts ? ", paused" : "";
            commands.add(run("etcd" + suffix, "", timeouts ? "follower" : "", directory, "--target", etcd));
            commands.add(run("zookeeper" + suffix, "", timeouts ? "leader" : "", directory, "--target", "zookeeper"));
            // Redis may lose writes when it fails over, so it has no replica to fail over to.
            commands.add(run("redis" + suffix, "", timeouts ? "n1" : "", directory, "--target", "redis", "--nodes", "1"));
            commands.add(run("adapter" + suffix, adapter, timeouts ? "n2" : "", directory));
        }
        for (String workload : Workloads.names()) {
            commands.add(maelstrom(workload, false));
            commands.add(maelstrom(workload, true));
        }
        return commands;
    }

    private static Command run(String name, String cluster, String paused, Path directory, String... options) throws IOException {
        Path file = Files.createTempFile(directory, "scenario", ".yaml");
        Files.writeString(file, "name: mutations\n" + cluster + LOAD + (paused.isEmpty() ? "" : TIMEOUTS.formatted(paused)));
        return new Command(name, Stream.concat(Stream.of("run", file.toString()), Stream.of(options)).toList());
    }

    private static Command maelstrom(String workload, boolean partitions) {
        String program = Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-cp", System.getProperty("java.class.path"), SerialNode.class.getName(), workload).map(RunFacts::quoted).collect(Collectors.joining(" "));
        List<String> arguments = new ArrayList<>(List.of("maelstrom", workload, program, "--nodes", "2", "--time-limit", "3s", "--rate", "100", "--recovery-time", "1s"));
        if (partitions) arguments.addAll(List.of("--partitions", "700ms", "--timeout", "400ms"));
        return new Command("maelstrom " + workload + (partitions ? ", partitioned" : ""), arguments);
    }
}
