package io.minos.format;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints what a {@link ValueType} writes as YAML. Policies pin these bytes, so the layout must not change. */
public final class YamlOutput {
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z][A-Za-z0-9_./-]*|-?(0|[1-9]\\d{0,17})(\\.\\d+)?(ms|s|KiB|MiB|GiB)?");
    private static final Set<String> TRUTHS = Set.of("true", "false");
    /** YAML does not read these words as texts. */
    private static final Set<String> WORDS = Set.of("true", "false", "yes", "no", "on", "off", "null", "y", "n");

    private static final Pattern NUMBER_WITH_IDLE_ZERO = Pattern.compile("-?\\d+\\.\\d*0|-0");

    /** A list or a map that gets a line for each entry. */
    public record InLines(Object value) {}

    private YamlOutput() {}

    /** Prints a map or a list with a line for each entry. An entry stays in its line unless it is {@link InLines}. */
    public static String lines(Object value) {
        StringBuilder text = new StringBuilder();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, each) -> text.append(name)
                    .append(
                            hasLines(each)
                                    ? ":\n" + lines(((InLines) each).value()).indent(2)
                                    : ": " + inBraces(each) + "\n"));
        } else {
            ((Collection<?>) value)
                    .forEach(each -> text.append("- ")
                            .append(
                                    hasLines(each)
                                            ? lines(((InLines) each).value())
                                                    .indent(2)
                                                    .substring(2)
                                            : inBraces(each) + "\n"));
        }
        return text.toString();
    }

    private static boolean hasLines(Object value) {
        return value instanceof InLines lines
                && (lines.value() instanceof Map<?, ?> map && !map.isEmpty()
                        || lines.value() instanceof Collection<?> list && !list.isEmpty());
    }

    /** Prints any value in one line. */
    public static String inBraces(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> quoted(entry.getKey().toString()) + ": " + inBraces(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> list) {
            return list.stream().map(YamlOutput::inBraces).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof InLines lines ? inBraces(lines.value()) : quoted(value.toString());
    }

    /** Returns the text, in quotes if YAML would otherwise read it as something else. */
    public static String quoted(String text) {
        boolean plain = TRUTHS.contains(text)
                || PLAIN.matcher(text).matches()
                        && !(Character.isLetter(text.charAt(0))
                                ? WORDS.contains(text.toLowerCase(Locale.ROOT))
                                : NUMBER_WITH_IDLE_ZERO.matcher(text).matches());
        return plain ? text : '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
