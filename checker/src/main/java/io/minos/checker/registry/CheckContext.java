package io.minos.checker.registry;

import io.minos.checker.history.History;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.index.EventIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a check is given besides the history.
 *
 * @param logs each node's log, line by line; the stream is closed after use
 * @param missingLogs a phrase for each log that should be there and is not
 * @param clockDrift present in a simulation: the greatest drift of a member's clock, as a fraction
 */
public record CheckContext(
        Map<String, Supplier<Stream<String>>> logs, List<String> missingLogs, OptionalDouble clockDrift) {
    /** For a history alone. */
    public static final CheckContext NONE = withLogs(Map.of());

    public static CheckContext withLogs(Map<String, Supplier<Stream<String>>> logs) {
        return new CheckContext(logs, List.of(), OptionalDouble.empty());
    }

    /** Returns the context of a run in which every node should have left a log that is not empty. */
    public static CheckContext expectingLogs(History history, Map<String, Supplier<Stream<String>>> logs) {
        List<String> missing = new ArrayList<>();
        List<String> nodes = new ArrayList<>(EventIndex.of(history).header().backends());
        history.run().path("nodes").forEach(node -> nodes.add(node.asText()));
        for (String node : nodes) {
            Supplier<Stream<String>> log = logs.get(node);
            if (log == null) {
                missing.add("there is no log of " + node);
            } else if (!SegmentEnd.continues(history) && isEmpty(log)) {
                missing.add("the log of " + node + " is empty (a node must print at least one line)");
            }
        }
        return new CheckContext(logs, missing, OptionalDouble.empty());
    }

    public static CheckContext ofSimulation(double clockDrift) {
        return new CheckContext(Map.of(), List.of(), OptionalDouble.of(clockDrift));
    }

    boolean isSimulation() {
        return clockDrift.isPresent();
    }

    private static boolean isEmpty(Supplier<Stream<String>> log) {
        try (Stream<String> lines = log.get()) {
            return lines.findFirst().isEmpty();
        }
    }
}
