package io.minos.scenarios.maelstrom.run;

import io.minos.scenarios.maelstrom.network.Services;
import io.minos.scenarios.maelstrom.network.Weather;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What is to be run.
 *
 * @param command starts a node
 * @param concurrency clients at a time
 * @param rate requests a second of all clients together
 * @param partitions how long each lasts, and the time between two; zero: there are none
 * @param directory for the nodes' logs
 * @param names of the nodes
 * @param maelstromNemesis whether partitions come as in Maelstrom: in its shapes, and with {@code partitions} as the mean of random times
 * @param recovery how long the cluster has after the load, before its final reads count
 */
public record Plan(List<String> command, int nodes, int concurrency, double rate, Duration load, Duration timeout, Duration partitions, Weather weather, long seed, Path directory,
        List<String> names, boolean maelstromNemesis, Duration recovery) {
    /** As long as Maelstrom waits. */
    public static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final int NODES_MAX = 1_000;
    private static final int CLIENTS_MAX = 10_000;

    public Plan(List<String> command, int nodes, int concurrency, double rate, Duration load, Duration timeout, Duration partitions, Weather weather, long seed, Path directory) {
        this(command, nodes, concurrency, rate, load, timeout, partitions, weather, seed, directory, numbered(nodes), false, RECOVERY);
    }

    public Plan {
        command = List.copyOf(command);
        if (nodes < 1 || concurrency < 1 || !(rate >= 0)) {
            throw new IllegalArgumentException("nodes, concurrency and rate must be positive");
        }
        if (nodes > NODES_MAX || concurrency > CLIENTS_MAX) {
            throw new IllegalArgumentException("a run has at most " + NODES_MAX + " nodes and " + CLIENTS_MAX + " clients");
        }
        names = List.copyOf(names);
        if (Set.copyOf(names).size() != nodes || names.stream().anyMatch(name -> !name.matches("(?!c\\d+$)\\w[\\w.-]*") || Services.NAMES.contains(name))) {
            throw new IllegalArgumentException("each node needs a name of its own, of letters and digits, that is no client's (c0, c1, …) and no service's");
        }
    }

    /** The same with the nodes' logs elsewhere. */
    public Plan in(Path logs) {
        return new Plan(command, nodes, concurrency, rate, load, timeout, partitions, weather, seed, logs, names, maelstromNemesis, recovery);
    }

    /** Maelstrom's names: {@code n0}, {@code n1} and so on. */
    public static List<String> numbered(int nodes) {
        return IntStream.range(0, Math.min(nodes, NODES_MAX + 1)).mapToObj(i -> "n" + i).toList();
    }
}
