package io.minos.reports.text;

import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shortens a long operation to the parts whose keys or values the explanation of an anomaly names. It goes by brackets
 * and separators alone, so it serves the operations of any workload. The caller must also offer the full text.
 */
public final class Abridgement {
    private static final int WHOLE_LENGTH_MAX = 120;
    private static final int UNNAMED_PARTS_MAX = 3;
    private static final int DEPTH_MAX = 8;
    private static final String GAP = "…";
    private static final Pattern WORD = Pattern.compile("[^\\s\\[\\]{}(),;=\"“”→]*[^\\s\\[\\]{}(),;=\"“”→.:]");
    private static final Pattern KEY_OR_VALUE = Pattern.compile("[\\d/]");
    private static final Pattern NUMBERS = Pattern.compile("(?<![\\w/.])\\d++(?: \\d++){6,}+");
    /** A range of keys may include a key without naming it. */
    private static final Pattern RANGE = Pattern.compile("\\[\\S+, [^\\s(]+\\)");

    private final Set<String> named = new HashSet<>();
    private final List<String[]> namedLists;

    public Abridgement(Anomaly anomaly) {
        this(Objects.toString(anomaly.key(), ""), explanation(anomaly));
    }

    Abridgement(String keys, String explanation) {
        words(keys).forEach(named::add);
        words(NUMBERS.matcher(explanation).replaceAll(""))
                .filter(KEY_OR_VALUE.asPredicate())
                .forEach(named::add);
        namedLists = NUMBERS.matcher(explanation)
                .results()
                .map(list -> list.group().split(" "))
                .toList();
    }

    private static String explanation(Anomaly anomaly) {
        List<String> texts = new ArrayList<>(List.of(anomaly.summary()));
        anomaly.cycle().forEach(edge -> texts.add(edge.because()));
        if (anomaly.impossible() != null) {
            texts.add(Objects.toString(anomaly.impossible().possible(), ""));
        }
        return String.join("; ", texts);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    /** Returns the operation with an ellipsis for the parts that do not matter. A short one stays whole. */
    public String operation(String text) {
        return text.length() <= WHOLE_LENGTH_MAX ? text : shortLists(brackets(text, 0));
    }

    /** Returns a sentence in which only the long lists of numbers are shortened. */
    public String sentence(String text) {
        return text.length() <= WHOLE_LENGTH_MAX ? text : shortLists(text);
    }

    /** A list keeps its ends, its named elements, and the place where it departs from a list of the explanation. */
    private String shortLists(String text) {
        return NUMBERS.matcher(text).replaceAll(found -> {
            String[] list = found.group().split(" ");
            List<Integer> departures = namedLists.stream()
                    .map(other -> Arrays.mismatch(list, other))
                    .toList();
            return joined(
                    List.of(list),
                    " ",
                    i -> i == 0
                            || i >= list.length - 2
                            || named.contains(list[i])
                            || departures.contains(i)
                            || departures.contains(i + 1));
        });
    }

    private String brackets(String text, int depth) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            int end = closing(text, at);
            if (end > at && text.charAt(end) != ')' && depth < DEPTH_MAX) {
                result.append(text.charAt(at))
                        .append(parts(text.substring(at + 1, end), depth + 1))
                        .append(text.charAt(end));
            } else {
                result.append(text, at, end + 1);
            }
            at = end + 1;
        }
        return result.toString();
    }

    private String parts(String text, int depth) {
        String separator = Stream.of("; ", ", ")
                .filter(each -> split(text, each).size() > 1)
                .findFirst()
                .orElse(text.startsWith("[") && text.endsWith("]") ? " " : "; ");
        List<String> parts = split(text, separator);
        List<Boolean> matter = parts.stream()
                .map(part -> words(part).anyMatch(named::contains)
                        || RANGE.matcher(part).find())
                .toList();
        return joined(
                parts.stream().map(part -> brackets(part, depth)).toList(),
                separator,
                matter.contains(true) ? matter::get : i -> i < UNNAMED_PARTS_MAX);
    }

    /** Splits at the separators that are outside all brackets. */
    private static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < text.length(); at = closing(text, at) + 1) {
            if (text.startsWith(separator, at)) {
                parts.add(text.substring(from, at));
                from = at + separator.length();
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    /** Returns where the bracket at this place closes, or the place itself if there is no such pair. */
    private static int closing(String text, int from) {
        int open = 0;
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            open += "[{(".indexOf(c) >= 0 ? 1 : "]})".indexOf(c) >= 0 ? -1 : 0;
            if (open <= 0) {
                return at;
            }
        }
        return from;
    }

    private static String joined(List<String> parts, String separator, IntPredicate kept) {
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            if (kept.test(i)) {
                shown.add(parts.get(i));
            } else if (i == 0 || kept.test(i - 1)) {
                shown.add(GAP);
            }
        }
        return String.join(separator, shown);
    }
}
