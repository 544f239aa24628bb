package io.minos.nemesis.fault.definition;

import io.minos.format.Quantities;
import io.minos.nemesis.fault.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Creates the common types of {@link Parameter}. */
public final class Parameters {
    /** Sums of durations must not overflow a count of nanoseconds. */
    private static final long MILLIS_MAX = 1_000_000_000_000L;

    private static final Pattern RATE = Pattern.compile("\\d(\\.\\d{1,9})?");
    private static final Pattern PERCENT = Pattern.compile("-?\\d{1,4}%");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,9}");
    public static final Parameter<Boolean> QUOTA = flag("quota", "false")
            .means("With `true`, Minos fills the store's own quota, if it has one, in place of the file system.");
    public static final Parameter<Boolean> WAITS = flag("waits", "true")
            .means("With `true`, a node restarts only while all other nodes serve. With `false`, the targets stop in"
                    + " whatever state they are, and the heal starts them.");
    public static final Parameter<String> WHERE = oneOf("where", "here", "here", "host")
            .means("The commands run on Minos's machine (`here`), or on the target's host.");
    public static final String AS_WRITTEN = "as-written";
    public static final Parameter<String> REHEARSAL = oneOf(
                    "rehearsal", "pause", "pause", "kill", "partition", AS_WRITTEN)
            .means("When an experiment is rehearsed on nodes that Minos starts, this fault stands in for the"
                    + " commands. With `as-written`, the commands run.");

    private Parameters() {}

    private static <T> Parameter<T> of(
            String name, String otherwise, String form, Function<String, Optional<T>> reading) {
        return new Parameter<>(name, otherwise, form, given -> {
            String text = given.getOrDefault(name, otherwise);
            return reading.apply(text)
                    .orElseThrow(() -> new IllegalArgumentException(name + " must " + form + ", not: " + text));
        });
    }

    public static Parameter<Duration> duration(String name, String otherwise) {
        return of(name, otherwise, "look like 200ms or 2s", Parameters::duration);
    }

    /** Not zero. */
    public static Parameter<Duration> period(String name, String otherwise) {
        return of(
                name,
                otherwise,
                "be at least 1ms, such as 200ms or 2s",
                text -> duration(text).filter(period -> !period.isZero()));
    }

    /** With a minus in front it is negative. */
    public static Parameter<Duration> signedDuration(String name, String otherwise) {
        return of(
                name,
                otherwise,
                "look like 200ms, 2s or -2s",
                text -> text.startsWith("-") ? duration(text.substring(1)).map(Duration::negated) : duration(text));
    }

    /** Faults count in whole milliseconds, so a finer duration is refused and not rounded to nothing. */
    private static Optional<Duration> duration(String text) {
        return parsed(text, Quantities::parseDuration)
                .filter(time -> time.getNano() % 1_000_000 == 0 && time.toMillis() <= MILLIS_MAX);
    }

    public static Parameter<Long> bytes(String name, String otherwise) {
        return of(name, otherwise, "look like 65536, 64KiB or 1MiB", text -> parsed(text, Quantities::parseSize));
    }

    private static <T> Optional<T> parsed(String text, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static Parameter<Double> rate(String name, String otherwise) {
        return of(
                name,
                otherwise,
                "be more than 0 and at most 1, such as 0.2",
                text -> Optional.of(text)
                        .filter(RATE.asMatchPredicate())
                        .map(Double::valueOf)
                        .filter(rate -> rate > 0 && rate <= 1));
    }

    /** In millionths. */
    public static Parameter<Long> percent(String name, String otherwise, int min, int max) {
        return of(
                name,
                otherwise,
                "be a percentage from " + min + "% to " + max + "%, of at least 1%, such as 10% or -10%",
                text -> Optional.of(text)
                        .filter(PERCENT.asMatchPredicate())
                        .map(percentage -> Long.parseLong(percentage.replace("%", "")))
                        .filter(number -> number != 0 && number >= min && number <= max)
                        .map(number -> number * 10_000));
    }

    public static Parameter<Integer> whole(String name, String otherwise, int min, int max) {
        return of(
                name,
                otherwise,
                "be a whole number from " + min + " to " + max,
                text -> Optional.of(text)
                        .filter(WHOLE.asMatchPredicate())
                        .map(Integer::valueOf)
                        .filter(number -> number >= min && number <= max));
    }

    public static Parameter<String> oneOf(String name, String otherwise, String... allowed) {
        return of(
                name,
                otherwise,
                "be one of " + String.join(", ", allowed),
                text -> Optional.of(text).filter(List.of(allowed)::contains));
    }

    public static Parameter<Boolean> flag(String name, String otherwise) {
        Parameter<String> word = oneOf(name, otherwise, "false", "true");
        return new Parameter<>(
                name, otherwise, word.form(), given -> word.in(given).equals("true"));
    }
}
