package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What the nodes hold while no client is connected.
 *
 * @param round after which it was taken; 0 before the load
 * @param waitedMillis 0, except in a second sample of the last round, for which the store had this time to clean up
 */
public record ResourceSample(int round, long waitedMillis, Map<String, OfNode> nodes) {

    public static final String THREADS = "threads";
    public static final String DESCRIPTORS = "descriptors";
    public static final String FILES = "files";
    /** A figure that begins so counts the goroutines of one function, whose name follows. It is omitted at 0. */
    public static final String GOROUTINES_OF = "goroutines-of-";
    /** The figures that need no profile. */
    public static final List<String> BUILT_IN = List.of(THREADS, DESCRIPTORS, FILES);

    /**
     * The figures of one node, by name.
     *
     * @param processors how many its machine has
     * @param missing a phrase for each figure that could not be read
     */
    public record OfNode(long pid, int processors, Map<String, Long> figures, List<String> missing) {

        boolean has(String figure) {
            return figures.containsKey(figure)
                    || (figure.startsWith(GOROUTINES_OF)
                            && figures.keySet().stream().anyMatch(other -> other.startsWith(GOROUTINES_OF)));
        }
    }

    public ObjectNode toJson() {
        ObjectNode value =
                JsonNodeFactory.instance.objectNode().put("round", round).put("waitedMillis", waitedMillis);
        nodes.forEach((name, node) -> {
            ObjectNode written = value.withObjectProperty("nodes")
                    .putObject(name)
                    .put("pid", node.pid())
                    .put("processors", node.processors());
            node.figures().forEach(written.putObject("figures")::put);
            node.missing().forEach(written.putArray("missing")::add);
        });
        return value;
    }

    static ResourceSample read(JsonNode value) {
        Map<String, OfNode> nodes = new TreeMap<>();
        value.path("nodes").forEachEntry((name, node) -> {
            Map<String, Long> figures = new TreeMap<>();
            node.path("figures").forEachEntry((figure, amount) -> figures.put(figure, amount.asLong()));
            nodes.put(
                    name,
                    new OfNode(
                            node.path("pid").asLong(),
                            node.path("processors").asInt(),
                            figures,
                            LivenessNotes.texts(node.path("missing"))));
        });
        return new ResourceSample(
                value.path("round").asInt(), value.path("waitedMillis").asLong(), nodes);
    }

    /** Returns the sum over these nodes, to which a node without the figure adds nothing. */
    long sum(String figure, Collection<String> names) {
        return names.stream()
                .map(nodes::get)
                .filter(Objects::nonNull)
                .mapToLong(node -> node.figures().getOrDefault(figure, 0L))
                .sum();
    }
}
