package io.minos.scenarios.maelstrom.run;

import io.minos.scenarios.maelstrom.network.Weather;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What is to be run.
 *
 * @param command starts a node
 * @param concurrency clients at a time
 * @param rate requests a second of all clients together
 * @param partitions how long each lasts, and the time between two; zero: there are none
 * @param directory for the nodes' logs
 * @deprecated A run is a scenario with a {@link io.minos.scenarios.maelstrom.cluster.MaelstromProgram}.
 */
@Deprecated
public record Plan(List<String> command, int nodes, int concurrency, double rate, Duration load, Duration timeout, Duration partitions, Weather weather, long seed, Path directory) {
    public Plan {
        command = List.copyOf(command);
        if (nodes < 1 || concurrency < 1 || !(rate > 0)) {
            throw new IllegalArgumentException("nodes, concurrency and rate must be positive");
        }
    }

    /** The same with the nodes' logs elsewhere. */
    public Plan in(Path logs) {
        return new Plan(command, nodes, concurrency, rate, load, timeout, partitions, weather, seed, logs);
    }
}
