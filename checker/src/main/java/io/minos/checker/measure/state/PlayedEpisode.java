package io.minos.checker.measure.state;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.FactJson;
import io.minos.checker.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What came of one episode, as the history has it at the episode's end. Times are those of the history.
 *
 * @param number its place in the scenario, from 1
 * @param awaited the states that its steps name
 * @param missed why it ended before its last step; empty if it did not
 * @param recovered whether every node served afterwards
 */
public record PlayedEpisode(
        int number,
        String name,
        boolean optional,
        long beganNanos,
        long endedNanos,
        List<String> awaited,
        List<Sighting> signs,
        String missed,
        boolean recovered) {
    /** The {@code f} of its event. */
    public static final String EVENT = "episode";
    /** The fact of a run that lists its episodes. */
    public static final String FACT = "episodes";

    /** A node has shown the sign of a state. */
    public record Sighting(String state, String node, String sign, long nanos) {
        public Sighting {
            Stream.of(state, node, sign).forEach(Objects::requireNonNull);
        }
    }

    public PlayedEpisode {
        Stream.of(name, missed).forEach(Objects::requireNonNull);
        awaited = List.copyOf(awaited);
        signs = List.copyOf(signs);
    }

    public static List<PlayedEpisode> of(History history) {
        return read(history.notes(EVENT).stream().map(Event::value).toList());
    }

    /** Reads the facts of a run. */
    public static List<PlayedEpisode> in(Map<String, Object> run) {
        return read(run.getOrDefault(FACT, List.of()));
    }

    /** Adds {@link #FACT} as it would be read from a file, and counts the episodes' time as load. */
    public static void addFacts(History history, Map<String, Object> facts) {
        List<PlayedEpisode> all = of(history);
        if (all.isEmpty()) return;
        long millis = history.run().path("durationMillis").asLong()
                + all.stream()
                                .mapToLong(episode -> episode.endedNanos - episode.beganNanos)
                                .sum()
                        / 1_000_000;
        try {
            facts.putAll(FactJson.MAPPER.readValue(
                    FactJson.MAPPER.writeValueAsString(Map.of(FACT, all, "durationMillis", millis)),
                    new TypeReference<Map<String, Object>>() {}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Another program's history may have events of the same name, which are no episodes. */
    private static List<PlayedEpisode> read(Object values) {
        if (values instanceof List<?> list && list.isEmpty()) return List.of();
        try {
            return FactJson.MAPPER.convertValue(values, new TypeReference<List<PlayedEpisode>>() {}).stream()
                    .filter(Objects::nonNull)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    public ObjectNode json() {
        return FactJson.MAPPER.valueToTree(this);
    }
}
