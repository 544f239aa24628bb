package io.minos.checker.measure.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the runner intends, as it records that before each round of the load.
 *
 * @param episodes with their repetitions
 * @param injections by kind of fault, how many there would be if injecting and healing took no time
 * @param millis the length of the load after the episodes
 */
public record PlannedLoad(long episodes, Map<String, Long> injections, long millis) {

    private static final String EVENT = "planned-load";

    public PlannedLoad {
        injections = Collections.unmodifiableMap(new TreeMap<>(injections));
    }

    public void recordIn(Recorder recorder) {
        ObjectNode value =
                JsonNodeFactory.instance.objectNode().put("episodes", episodes).put("millis", millis);
        injections.forEach(value.putObject("injections")::put);
        recorder.record(Event.RUNNER, null, Event.Type.INFO, EVENT, value, null, null);
    }

    /** Returns the sum of all rounds, or nothing for a history that has no plan. */
    public static Optional<PlannedLoad> of(History history) {
        List<JsonNode> rounds = history.notes(EVENT).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .toList();
        Map<String, Long> injections = new TreeMap<>();
        rounds.forEach(round -> round.path("injections")
                .properties()
                .forEach(kind -> injections.merge(kind.getKey(), kind.getValue().asLong(), Long::sum)));
        return rounds.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlannedLoad(sum(rounds, "episodes"), injections, sum(rounds, "millis")));
    }

    private static long sum(List<JsonNode> rounds, String field) {
        return rounds.stream().mapToLong(round -> round.path(field).asLong()).sum();
    }
}
