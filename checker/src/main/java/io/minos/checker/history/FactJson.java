package io.minos.checker.history;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * Converts between records and the JSON of notes and facts. It is a class of its own, so that only a history which has
 * such notes pays for Jackson's data binding, which takes as long to set up as Java takes to start.
 */
public final class FactJson {
    public static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private FactJson() {}
}
