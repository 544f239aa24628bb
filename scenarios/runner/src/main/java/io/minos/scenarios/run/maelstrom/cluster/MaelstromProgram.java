package io.minos.scenarios.run.maelstrom.cluster;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.cluster.maelstrom.Services;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.MaelstromSection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A program that speaks Maelstrom's protocol, with all that a scenario does not say about its run.
 *
 * @param title names the program in reports
 * @param command starts a node
 * @param directory where the command is run
 * @param names of the nodes
 * @param network what happens to messages all the time, apart from faults
 * @param recovery how long the cluster has after the load, before its final reads count
 */
public record MaelstromProgram(
        String title,
        List<String> command,
        Path directory,
        List<String> names,
        Weather network,
        Duration recovery,
        Test test) {
    /** As long as Maelstrom waits. */
    public static final Duration RECOVERY = MaelstromSection.USUAL_RECOVERY;
    /** The environment variable that names a node's data directory, which outlasts a kill. */
    public static final String DATA_VARIABLE = "MINOS_DATA_DIR";

    /**
     * What clients ask of the program, and what it must guarantee.
     *
     * @param name Maelstrom's name of the workload
     * @param workload creates the workload anew for each run, since it counts what it has asked
     * @param consistency what transactions must satisfy; empty for the default
     * @param availability the fraction of requests that must succeed
     */
    public record Test(
            String name, Supplier<Workload> workload, List<ConsistencyModel> consistency, double availability) {
        public Test {
            consistency = List.copyOf(consistency);
        }
    }

    public MaelstromProgram {
        command = List.copyOf(command);
        names = List.copyOf(names);
        if (names.size() > Scenario.Cluster.MAELSTROM_NODES_MAX) {
            throw new IllegalArgumentException("a run has at most " + Scenario.Cluster.MAELSTROM_NODES_MAX + " nodes");
        }
        if (Set.copyOf(names).size() != names.size() || !names.stream().allMatch(MaelstromProgram::isNodeName)) {
            throw new IllegalArgumentException("each node needs a name of its own, of letters and digits, that is no"
                    + " client's (c0, c1, …) and no service's");
        }
    }

    private static boolean isNodeName(String name) {
        return name.matches("(?!c\\d+$|clients$)\\w[\\w.-]*") && !Services.NAMES.contains(name);
    }

    /** Returns {@code count} names such as {@code n0}, {@code n1}, from this number on. */
    public static List<String> numbered(int first, int count) {
        return IntStream.range(first, first + Math.min(count, Scenario.Cluster.MAELSTROM_NODES_MAX + 1))
                .mapToObj(i -> "n" + i)
                .toList();
    }
}
