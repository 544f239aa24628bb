package io.minos.format;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The types of values. All formats share them, and therefore accept the same spellings. */
public final class Types {
    /** In a complaint, the key's default takes the place of this mark. */
    static final String EXAMPLE = "{default}";

    private static final Map<String, Object> PLAIN = Map.of("type", List.of("string", "number", "boolean"));
    private static final Map<String, Object> WHOLE =
            Map.of("type", List.of("integer", "string"), "pattern", "^[+-]?\\d+$");
    private static final List<String> YES = List.of("true", "yes", "on");
    private static final List<String> NO = List.of("false", "no", "off");

    public static final ScalarType<String> TEXT = parsed("text", "a text", text -> text, text -> text);
    public static final ScalarType<Integer> INTEGER =
            new ScalarType<>("integer", "a whole number such as " + EXAMPLE, WHOLE, Integer::valueOf, String::valueOf);
    public static final ScalarType<Long> LONG =
            new ScalarType<>("integer", "a whole number such as 7", WHOLE, Long::valueOf, String::valueOf);
    public static final ScalarType<Double> NUMBER = new ScalarType<>(
            "number",
            "a number such as 200",
            Map.of("type", List.of("number", "string"), "pattern", "^[+-]?[\\d.]+([eE][+-]?\\d+)?$"),
            Double::valueOf,
            Quantities::number);
    public static final ScalarType<Duration> DURATION = duration(Quantities.DURATION_MAX);
    public static final ScalarType<Long> SIZE = new ScalarType<>(
                    "size",
                    "a size such as 192MiB",
                    Map.of("type", List.of("integer", "string"), "minimum", 0),
                    Quantities::parseSize,
                    Quantities::size)
            .pattern(Quantities.SIZE);
    /** Reads {@code 20%} as 20. */
    public static final ScalarType<Double> PERCENT = new ScalarType<Double>(
                    "percentage",
                    "a percentage such as 20%",
                    Map.of("type", "string"),
                    Types::percent,
                    percent -> Quantities.number(percent) + "%")
            .pattern(Quantities.NUMBER + "%");

    public static final ScalarType<LocalDate> DAY = new ScalarType<LocalDate>(
                    "day", "a day such as 2026-12-31", Map.of("type", "string"), LocalDate::parse, LocalDate::toString)
            .pattern("\\d{4}-\\d\\d-\\d\\d");
    /** Reads {@code true}, {@code yes} and {@code on}, and their opposites, in any case. */
    public static final ValueType<Boolean> BOOLEAN = new ScalarType<String>(
                    "boolean", "", Map.of("type", List.of("boolean", "string")), text -> text, text -> text)
            .pattern("[Tt]rue|TRUE|[Ff]alse|FALSE|[Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF")
            .mapAt(
                    (text, at) -> truth(text).orElseThrow(() -> at.unknown(text, List.of("true", "false"))),
                    String::valueOf);
    /** Maps names that the user chooses to texts. A name without a value has the text {@code null}. */
    public static final ValueType<Map<String, String>> TEXTS = new MapType<>(TEXT, Optional.of("null"));

    private Types() {}

    /**
     * Returns a plain type with a syntax of its own, to which {@link ScalarType#pattern} may add a schema.
     *
     * @param description its name in the reference
     * @param wanted completes "must be" in a complaint, with an example
     * @param parser throws IllegalArgumentException or DateTimeException if the text is something else
     */
    public static <V> ScalarType<V> parsed(
            String description, String wanted, Function<String, V> parser, Function<V, String> printer) {
        return new ScalarType<>(description, wanted, PLAIN, parser, printer);
    }

    /** @param max {@link Integer#MAX_VALUE} if there is no upper bound */
    public static ScalarType<Integer> integer(int min, int max) {
        return max == Integer.MAX_VALUE
                ? INTEGER.within("at least " + min, value -> value >= min).keywords(Map.of("minimum", min))
                : INTEGER.within("from " + min + " to " + max, value -> value >= min && value <= max)
                        .keywords(Map.of("minimum", min, "maximum", max));
    }

    public static ScalarType<Long> atLeast(long min) {
        return LONG.within("at least " + min, value -> value >= min).keywords(Map.of("minimum", min));
    }

    public static ScalarType<Double> number(double min, double max) {
        return NUMBER.within(
                        range(Quantities.number(min), Quantities.number(max)), value -> value >= min && value <= max)
                .keywords(Map.of("minimum", min, "maximum", max));
    }

    public static ScalarType<Long> size(long min, long max) {
        return SIZE.within(range(Quantities.size(min), Quantities.size(max)), value -> value >= min && value <= max);
    }

    /** Reads a whole percentage such as {@code 50%}. */
    public static ScalarType<Integer> percent(int min, int max) {
        return new ScalarType<Integer>(
                        "percentage",
                        "a percentage such as 50%",
                        Map.of("type", "string"),
                        text -> {
                            if (!text.matches("\\d+%")) throw new IllegalArgumentException(text);
                            return Integer.valueOf(text.substring(0, text.length() - 1));
                        },
                        percent -> percent + "%")
                .pattern("\\d+%")
                .within(range(min + "%", max + "%"), value -> value >= min && value <= max);
    }

    public static ScalarType<Duration> duration(Duration min, Duration max) {
        String range = min.isZero()
                ? "at most " + Quantities.bound(max)
                : max.equals(Quantities.DURATION_MAX)
                        ? "at least " + Quantities.bound(min)
                        : range(Quantities.bound(min), Quantities.bound(max));
        return (max.compareTo(Quantities.DURATION_MAX) > 0 ? duration(max) : DURATION)
                .within(range, value -> value.compareTo(min) >= 0 && value.compareTo(max) <= 0);
    }

    private static ScalarType<Duration> duration(Duration longest) {
        return new ScalarType<Duration>(
                        "duration",
                        "a duration such as 500ms, 10s or 2m",
                        Map.of("type", "string"),
                        text -> {
                            Duration duration = Quantities.parseDuration(text);
                            if (duration.compareTo(longest) > 0) throw new IllegalArgumentException(text);
                            return duration;
                        },
                        Quantities::duration)
                .pattern(Quantities.DURATION);
    }

    private static String range(String min, String max) {
        return "from " + min + " to " + max;
    }

    private static double percent(String text) {
        if (!text.matches("\\d{1,4}(\\.\\d{1,4})?%")) throw new IllegalArgumentException(text);
        return Double.parseDouble(text.substring(0, text.length() - 1));
    }

    /** Returns what {@link #BOOLEAN} makes of a text; empty if it refuses the text. */
    public static Optional<Boolean> truth(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        return YES.contains(word) || NO.contains(word) ? Optional.of(YES.contains(word)) : Optional.empty();
    }

    /** Returns a choice between two words, which is read as false or true. */
    public static ValueType<Boolean> toggle(String off, String on) {
        return choice(List.of(false, true), isOn -> isOn ? on : off);
    }

    public static ValueType<String> choice(String... words) {
        return choice(List.of(words), word -> word);
    }

    public static <V> ValueType<V> choice(List<V> choices, Function<V, String> spelling) {
        return choice(
                choices,
                spelling,
                (text, place) ->
                        place.unknown(text, choices.stream().map(spelling).toList()));
    }

    /** @param complaint refuses a word that is none of the choices */
    public static <V> ValueType<V> choice(
            List<V> choices, Function<V, String> spelling, BiFunction<String, FileValue, RuntimeException> complaint) {
        List<String> words = choices.stream().map(spelling).toList();
        return new ScalarType<String>(
                        "`" + String.join("`, `", words) + "`", "", Map.of("enum", words), text -> text, text -> text)
                .mapAt(
                        (text, place) -> {
                            if (!words.contains(text)) throw complaint.apply(text, place);
                            return choices.get(words.indexOf(text));
                        },
                        spelling);
    }

    public static <V> ValueType<List<V>> list(ValueType<V> elements) {
        return new ListType<>(elements);
    }

    /** Returns the type of a list, in place of which a file may have a single element. */
    public static <V> ValueType<List<V>> oneOrList(ValueType<V> elements) {
        return either(elements.map(List::of), list(elements));
    }

    /** As {@link #oneOrList}, but refuses an empty list. */
    public static <V> ValueType<List<V>> oneOrMore(ValueType<V> elements) {
        return oneOrList(elements).check(all -> !all.isEmpty(), "is empty; give at least one");
    }

    /** Returns the type of a mapping whose names the user chooses. It keeps their order. */
    public static <V> ValueType<Map<String, V>> map(ValueType<V> values) {
        return new MapType<>(values, Optional.empty());
    }

    /** As {@link #map(ValueType)}, but a name may stand without a value, and then has this one. */
    public static <V> ValueType<Map<String, V>> map(ValueType<V> values, V withoutValue) {
        return new MapType<>(values, Optional.of(withoutValue));
    }

    /**
     * Returns a type that reads a value by the first of two types whose shape it has, and otherwise by the second. The
     * second may itself be such a choice, and it writes all values.
     */
    public static <V> ValueType<V> either(ValueType<V> first, ValueType<V> second) {
        return either(first, value -> false, second);
    }

    /** As {@link #either(ValueType, ValueType)}, but the first type writes the values that pass a test. */
    public static <V> ValueType<V> either(ValueType<V> first, Predicate<V> writesFirst, ValueType<V> second) {
        return new Alternatives<>(
                () -> List.of(first, second),
                value -> first.fits(value.node()) ? first : second,
                value -> writesFirst.test(value) ? first : second);
    }

    /**
     * Returns a type with several variants, such as one section for each {@code kind}.
     *
     * @param all the variants, for the schema and the reference
     * @param reader chooses the variant of a value in a file, or complains
     * @param writer chooses the variant that writes a value
     */
    public static <V> ValueType<V> variants(
            Supplier<List<? extends ValueType<? extends V>>> all,
            Function<FileValue, ValueType<? extends V>> reader,
            Function<V, ValueType<? extends V>> writer) {
        return new Alternatives<>(all, reader, writer);
    }

    /** Returns a type that is created at each use, because it is recursive or because it loads many classes. */
    public static <V> ValueType<V> lazy(Supplier<? extends ValueType<V>> type) {
        return new DerivedType<V, V>(type, (value, place) -> value, Function.identity());
    }
}
