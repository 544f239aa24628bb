package io.minos.scenarios.store;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Values of a setting under which a store keeps its guarantees. A hunt draws one choice for each run.
 *
 * @param choices each has the flags that must be set together, and may be empty to keep the default. One that is
 *     listed twice is twice as likely.
 */
public record SettingRange(List<Map<String, String>> choices) {
    /** Among the values of {@link #of}, this one leaves the flag unset. */
    public static final String DEFAULT = "";

    public SettingRange {
        choices = choices.stream().map(Map::copyOf).toList();
        if (choices.isEmpty()) {
            throw new IllegalArgumentException("a range of settings needs at least one choice");
        }
    }

    /** Returns the range of a single flag. */
    public static SettingRange of(String flag, String... values) {
        return new SettingRange(Stream.of(values)
                .map(value -> value.equals(DEFAULT) ? Map.<String, String>of() : Map.of(flag, value))
                .toList());
    }
}
