package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Recorder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * What came of a storm or an episode and of the calm after it. Times are those of the history.
 *
 * @param rate the faults a second that the storm asked for; 0 for an episode
 * @param healedNanos when the calm began
 * @param recovered whether every node served in the calm
 * @param comparedKeys on how many keys all nodes then agreed
 * @param difference how the nodes differed when Minos stopped waiting for them to agree; empty if they did not
 */
public record PlayedRound(
        double rate,
        long beganNanos,
        long healedNanos,
        long endedNanos,
        boolean recovered,
        int comparedKeys,
        String difference) {
    /** The fact of a run that describes its storm. */
    public static final String FACT = "storm";

    public static final String EVENT = "round";

    public void recordIn(Recorder recorder) {
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                EVENT,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("rate", rate)
                        .put("beganNanos", beganNanos)
                        .put("healedNanos", healedNanos)
                        .put("endedNanos", endedNanos)
                        .put("recovered", recovered)
                        .put("comparedKeys", comparedKeys)
                        .put("difference", difference),
                null,
                null);
    }

    public static List<PlayedRound> of(History history) {
        return history.notes(EVENT).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .map(value -> new PlayedRound(
                        value.path("rate").asDouble(),
                        value.path("beganNanos").asLong(),
                        value.path("healedNanos").asLong(),
                        value.path("endedNanos").asLong(),
                        value.path("recovered").asBoolean(),
                        value.path("comparedKeys").asInt(),
                        value.path("difference").asText()))
                .toList();
    }

    public static List<PlayedRound> ofStorm(History history) {
        return of(history).stream().filter(round -> round.rate > 0).toList();
    }

    /** Says what the storm did, beside what it asked for. */
    public static Optional<String> describeStorm(History history) {
        List<PlayedRound> rounds = ofStorm(history);
        if (rounds.isEmpty()) return Optional.empty();
        long faults = EventIndex.of(history).faults().stream()
                .filter(fault -> fault.record().effective()
                        && fault.injectedNanos() >= rounds.get(0).beganNanos
                        && fault.injectedNanos() <= rounds.get(rounds.size() - 1).healedNanos)
                .count();
        double seconds = rounds.stream()
                        .mapToLong(round -> round.healedNanos - round.beganNanos)
                        .sum()
                / 1e9;
        return Optional.of(String.format(
                Locale.ROOT,
                "%s with %s in %.0f s, which is %.2f a second where %.2f were requested;"
                        + " the longest calm lasted %.1f s",
                Quantity.of(rounds.size(), "round"),
                Quantity.of(faults, "effective fault"),
                seconds,
                faults / seconds,
                rounds.get(0).rate,
                rounds.stream()
                                .mapToLong(round -> round.endedNanos - round.healedNanos)
                                .max()
                                .orElse(0)
                        / 1e9));
    }
}
