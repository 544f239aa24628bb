package io.minos.nemesis.internal;

import io.minos.nemesis.fault.Parameter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates the common types of {@link Parameter}. */
public final class Parameters {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ms|s|m|h)");
    private static final Map<String, Integer> MILLIS = Map.of("ms", 1, "s", 1_000, "m", 60_000, "h", 3_600_000);
    /** Sums of durations must not overflow a count of nanoseconds. */
    private static final BigDecimal MILLIS_MAX = BigDecimal.TEN.pow(12);
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})(KiB|MiB|GiB)?");
    private static final Pattern RATE = Pattern.compile("\\d(\\.\\d{1,9})?");
    private static final Pattern PERCENT = Pattern.compile("-?\\d{1,4}%");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,9}");
    /** Whether a full disk is the store's own quota. */
    public static final Parameter<Boolean> QUOTA = flag("quota", "false");
    public static final Parameter<Boolean> WAITS = flag("waits", "true");
    /** Whether a user's command runs on this machine or on the node's host. */
    public static final Parameter<String> WHERE = oneOf("where", "here", "here", "host");
    public static final String AS_WRITTEN = "as-written";
    /** The kind of fault that stands in for a command in a rehearsal. */
    public static final Parameter<String> REHEARSAL =
            oneOf("rehearsal", "pause", "pause", "kill", "partition", AS_WRITTEN);

    private Parameters() {}

    private static <T> Parameter<T> of(String name, String otherwise, String form, Function<String, Optional<T>> reading) {
        return new Parameter<>(name, otherwise, form, given -> {
            String text = given.getOrDefault(name, otherwise);
            return reading.apply(text).orElseThrow(() -> new IllegalArgumentException(name + " must " + form + ", not: " + text));
        });
    }

    public static Parameter<Duration> duration(String name, String otherwise) {
        return of(name, otherwise, "look like 200ms or 2s", Parameters::duration);
    }

    /** Not zero. */
    public static Parameter<Duration> period(String name, String otherwise) {
        return of(name, otherwise, "be at least 1ms, such as 200ms or 2s", text -> duration(text).filter(period -> !period.isZero()));
    }

    /** With a minus in front it is negative. */
    public static Parameter<Duration> signedDuration(String name, String otherwise) {
        return of(name, otherwise, "look like 200ms, 2s or -2s",
                text -> text.startsWith("-") ? duration(text.substring(1)).map(Duration::negated) : duration(text));
    }

    /** Faults count in whole milliseconds, so a finer duration is refused and not rounded to nothing. */
    private static Optional<Duration> duration(String text) {
        return Optional.of(DURATION.matcher(text)).filter(Matcher::matches)
                .map(parts -> new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(MILLIS.get(parts.group(2)))))
                .filter(millis -> millis.stripTrailingZeros().scale() <= 0 && millis.compareTo(MILLIS_MAX) <= 0)
                .map(millis -> Duration.ofMillis(millis.longValueExact()));
    }

    public static Parameter<Long> bytes(String name, String otherwise) {
        return of(name, otherwise, "look like 65536, 64KiB or 1MiB", text -> Optional.of(SIZE.matcher(text)).filter(Matcher::matches).map(matcher -> {
            int shift = matcher.group(2) == null ? 0 : Map.of("KiB", 10, "MiB", 20, "GiB", 30).get(matcher.group(2));
            return Math.multiplyExact(Long.parseLong(matcher.group(1)), 1L << shift);
        }));
    }

    public static Parameter<Double> rate(String name, String otherwise) {
        return of(name, otherwise, "be more than 0 and at most 1, such as 0.2",
                text -> Optional.of(text).filter(RATE.asMatchPredicate()).map(Double::valueOf).filter(rate -> rate > 0 && rate <= 1));
    }

    /** In millionths. */
    public static Parameter<Long> percent(String name, String otherwise, int min, int max) {
        return of(name, otherwise, "be a percentage from " + min + "% to " + max + "%, of at least 1%, such as 10% or -10%",
                text -> Optional.of(text).filter(PERCENT.asMatchPredicate()).map(percentage -> Long.parseLong(percentage.replace("%", "")))
                        .filter(number -> number != 0 && number >= min && number <= max).map(number -> number * 10_000));
    }

    public static Parameter<Integer> whole(String name, String otherwise, int min, int max) {
        return of(name, otherwise, "be a whole number from " + min + " to " + max,
                text -> Optional.of(text).filter(WHOLE.asMatchPredicate()).map(Integer::valueOf).filter(number -> number >= min && number <= max));
    }

    public static Parameter<String> oneOf(String name, String otherwise, String... allowed) {
        return of(name, otherwise, "be one of " + String.join(", ", allowed), text -> Optional.of(text).filter(List.of(allowed)::contains));
    }

    public static Parameter<Boolean> flag(String name, String otherwise) {
        Parameter<String> word = oneOf(name, otherwise, "false", "true");
        return new Parameter<>(name, otherwise, word.form(), given -> word.in(given).equals("true"));
    }
}
