package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * An image from which a service's containers are created.
 *
 * @param details as the engine's {@code inspect} prints them
 */
public record ServiceImage(String name, JsonNode details) {
    private static final int SHORT_ID_DIGITS = 12;

    String id() {
        return details.path("Id").asText().replace("sha256:", "");
    }

    /** Returns the name with the beginning of the id, as engines list it. */
    @Override
    public String toString() {
        return name + " (" + id().substring(0, Math.min(SHORT_ID_DIGITS, id().length())) + ")";
    }
}
