package io.minos.checker.measure.assertion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import java.util.List;
import java.util.Objects;

/**
 * What a program reported of one assertion. As in Antithesis, the message identifies the assertion.
 *
 * @param source the program's log, relative to the run directory
 * @param type {@code always}, {@code alwaysOrUnreachable}, {@code sometimes}, {@code reachable} or {@code unreachable}
 * @param hit false for an entry of the catalog, which only declares the assertion
 * @param details JSON, which may be cut short; empty if there are none
 */
public record AssertionNote(
        String source, String type, String message, boolean hit, boolean condition, String location, String details) {
    static AssertionNote of(Event note) {
        JsonNode value = Objects.requireNonNull(note.value());
        return new AssertionNote(
                value.path("source").asText(),
                value.path("type").asText(),
                value.path("message").asText(),
                value.path("hit").asBoolean(),
                value.path("condition").asBoolean(),
                value.path("location").asText(),
                value.path("details").asText());
    }

    /** Returns the value of its event. */
    public ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("source", source)
                .put("type", type)
                .put("message", message)
                .put("hit", hit)
                .put("condition", condition)
                .put("location", location)
                .put("details", details);
    }

    public boolean failed() {
        return hit && (type.equals("unreachable") || (type.startsWith("always") && !condition));
    }

    /** Returns whether some run should meet the assertion. */
    boolean isGoal() {
        return List.of("always", "sometimes", "reachable").contains(type);
    }

    boolean isMet() {
        return hit && (condition || !type.equals("sometimes"));
    }
}
