package io.minos.scenarios.bench.mutation;

import io.minos.nemesis.process.JavaCommand;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.launch.MaelstromFront;
import io.minos.scenarios.launch.MaelstromSession;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.run.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs that record true histories of real processes: of each store and each Maelstrom workload, with and without timeouts. */
final class TrueRuns {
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

    private TrueRuns() {}

    /** Returns the runs by their names. Each is planned when it is given its seed. */
    static Map<String, LongFunction<PlannedRun>> planned(Path directory) throws IOException {
        Map<String, LongFunction<PlannedRun>> runs = new LinkedHashMap<>();
        Path example = Path.of("../../examples/http-store").toAbsolutePath().normalize();
        String adapter = Stream.of(
                        "start: python3 "
                                + NextCommands.quoted(
                                        example.resolve("store.py").toString())
                                + " --name {name} --port {port} --peer-port {peer-port} --cluster {cluster} --data {data}",
                        "adapter: python3 "
                                + NextCommands.quoted(
                                        example.resolve("adapter.py").toString()) + " {host} {port}")
                .collect(Collectors.joining("\n  ", "cluster:\n  ", "\n"));
        for (boolean timeouts : new boolean[] {false, true}) {
            String suffix = timeouts ? ", paused" : "";
            String follower = file("", timeouts ? "follower" : "", directory);
            runs.put("etcd" + suffix, run(follower, "etcd", null));
            String leader = file("", timeouts ? "leader" : "", directory);
            runs.put("zookeeper" + suffix, run(leader, "zookeeper", null));
            // Redis may lose writes when it fails over, so it has no replica to fail over to.
            runs.put("redis" + suffix, run(file("", timeouts ? "n1" : "", directory), "redis", 1));
            String described = file(adapter, timeouts ? "n2" : "", directory);
            runs.put("adapter" + suffix, run(described, null, null));
        }
        for (String workload : Workloads.names()) {
            runs.put("maelstrom " + workload, maelstrom(workload, false));
            runs.put("maelstrom " + workload + ", partitioned", maelstrom(workload, true));
        }
        return runs;
    }

    private static String file(String cluster, String paused, Path directory) throws IOException {
        return Files.writeString(
                        Files.createTempFile(directory, "scenario", ".yaml"),
                        "name: mutations\n" + cluster + LOAD + (paused.isEmpty() ? "" : TIMEOUTS.formatted(paused)))
                .toString();
    }

    private static LongFunction<PlannedRun> run(String file, String target, Integer nodes) {
        return seed -> new RunPlanner(
                        CommandLineEnvironment.INSTANCE,
                        RunOptions.NONE.with(RunOption.TARGET, target).with(RunOption.NODES, nodes))
                .unsegmented(file, seed);
    }

    private static LongFunction<PlannedRun> maelstrom(String workload, boolean partitions) {
        String program = JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SerialNode.class.getName(),
                        workload)
                .stream()
                .map(NextCommands::quoted)
                .collect(Collectors.joining(" "));
        var nodes = new MaelstromProgram(
                program,
                Template.words(program),
                Path.of("").toAbsolutePath(),
                MaelstromProgram.numbered(0, 2),
                Weather.FAIR,
                Duration.ofSeconds(1),
                MaelstromFront.test(workload, WorkloadOptions.DEFAULT, List.of(), 0));
        var front = new MaelstromFront(
                nodes,
                4,
                100,
                Duration.ofSeconds(3),
                Duration.ofMillis(partitions ? 400 : 5_000),
                Optional.of(new RandomPartitions(Duration.ofMillis(700), false)).filter(any -> partitions),
                MaelstromSession.Logging.NONE);
        return seed -> front.session(CommandLineEnvironment.INSTANCE, seed, "maelstrom " + workload, null);
    }
}
