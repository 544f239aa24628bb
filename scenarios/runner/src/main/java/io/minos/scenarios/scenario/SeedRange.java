package io.minos.scenarios.scenario;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code 1..1000}: both ends included. */
public record SeedRange(long first, long last) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");

    /** @throws ScenarioException it is none */
    public static SeedRange parse(String text) {
        return of(text).orElseThrow(
                        () -> new ScenarioException("--seeds must look like 1..1000, not \"" + text + "\""));
    }

    /** Empty: the text is none. */
    public static Optional<SeedRange> of(String text) {
        Matcher matcher = RANGE.matcher(text);
        return matcher.matches() && Long.parseLong(matcher.group(1)) <= Long.parseLong(matcher.group(2))
                ? Optional.of(new SeedRange(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    /** Whether there are more than {@code count}. */
    public boolean exceeds(long count) {
        return last - first >= count;
    }

    @Override
    public String toString() {
        return first + ".." + (last == Long.MAX_VALUE ? "" : last);
    }
}
