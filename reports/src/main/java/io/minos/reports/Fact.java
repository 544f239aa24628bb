package io.minos.reports;

import io.minos.reports.plot.Units;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A named value as a person writes it: {@code durationMillis 48000} is "Duration 48 s". */
final class Fact {
    private static final String MILLIS = "Millis";

    private Fact() {}

    static String label(String name) {
        return RunFacts.label(name.endsWith(MILLIS) ? name.substring(0, name.length() - MILLIS.length()) : name);
    }

    static String text(String name, Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(each -> RunFacts.label(String.valueOf(each.getKey())).toLowerCase(Locale.ROOT) + " "
                            + text(name, each.getValue()))
                    .collect(Collectors.joining(", "));
        }
        if (value instanceof Collection<?> many) {
            return many.stream().map(each -> text(name, each)).collect(Collectors.joining(", "));
        }
        if (name.endsWith(MILLIS) && value instanceof Number millis) {
            return Units.millis(millis.longValue());
        }
        if (value instanceof Double number && number != Math.rint(number)) {
            return String.valueOf(number);
        }
        return value instanceof Number number ? Units.count(number.longValue()) : String.valueOf(value);
    }
}
