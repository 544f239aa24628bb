package io.minos.junit.port;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a test says of its run, by the names of {@link io.minos.junit.MinosTest}'s elements; what it does not say is not here. Elements of a list
 * have commas between them, and those of {@code set} line breaks.
 */
public record RunPlan(Map<String, String> said) {
    public RunPlan {
        said = Map.copyOf(said);
    }

    public Optional<String> of(String element) {
        return Optional.ofNullable(said.get(element));
    }

    /** The same, but for this. */
    public RunPlan with(String element, Object value) {
        Map<String, String> changed = new TreeMap<>(said);
        changed.put(element, String.valueOf(value));
        return new RunPlan(changed);
    }
}
