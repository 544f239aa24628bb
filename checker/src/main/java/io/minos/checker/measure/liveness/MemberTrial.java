package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to commit a write with a bare majority, while all other members are paused. A majority that commits a
 * write shows that each of its members replicates again.
 *
 * @param paused empty if the whole cluster has failed to serve again after the trial before
 * @param waited the time from the first write to the start of the last one
 * @param error why the last write failed; empty if a write was acknowledged
 * @param isGuaranteed whether the store declares that any majority serves
 */
public record MemberTrial(
        List<String> majority, List<String> paused, Duration waited, String error, boolean isGuaranteed) {
    /** The name of the runner's event. */
    public static final String EVENT = F.MEMBER_TRIAL;

    public MemberTrial {
        majority = List.copyOf(majority);
        paused = List.copyOf(paused);
    }

    public boolean hasCommitted() {
        return error.isEmpty();
    }

    /** Returns whether less than a majority was running, so that the trial should fail. */
    public boolean isControl() {
        return majority.size() <= paused.size();
    }

    public ObjectNode json() {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        majority.forEach(value.putArray("majority")::add);
        paused.forEach(value.putArray("paused")::add);
        value.put("committed", hasCommitted())
                .put("waitedMillis", waited.toMillis())
                .put("guaranteed", isGuaranteed);
        return hasCommitted() ? value : value.put("error", error);
    }

    /** Returns the event that says why a run has no further trial. */
    public static ObjectNode skipped(String reason) {
        return JsonNodeFactory.instance.objectNode().put("skipped", reason);
    }

    static List<MemberTrial> of(History history) {
        return history.notes(EVENT).stream()
                .map(LivenessNotes::value)
                .filter(value -> !value.has("skipped"))
                .map(MemberTrial::read)
                .toList();
    }

    static Optional<String> skipReason(History history) {
        return history.notes(EVENT).stream()
                .map(LivenessNotes::value)
                .filter(value -> value.has("skipped"))
                .map(value -> value.path("skipped").asText())
                .findFirst();
    }

    private static MemberTrial read(JsonNode value) {
        String error = value.path("error").asText();
        return new MemberTrial(
                LivenessNotes.texts(value.path("majority")),
                LivenessNotes.texts(value.path("paused")),
                Duration.ofMillis(value.path("waitedMillis").asLong()),
                value.path("committed").asBoolean() ? "" : error.isEmpty() ? "no response" : error,
                value.path("guaranteed").asBoolean());
    }
}
