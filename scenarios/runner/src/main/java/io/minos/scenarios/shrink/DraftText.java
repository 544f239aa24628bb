package io.minos.scenarios.shrink;

import io.minos.reports.document.Markdown;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts the text of a store or a user into Markdown for a tracker, so that it stays text. */
final class DraftText {
    /** A tracker makes mentions, references, links, formulas and emoji of these, whatever is escaped. */
    private static final Pattern ACTIVE =
            Pattern.compile("[@&$]|#\\d|://|www\\.|:\\w+:|GH-\\d|^\\s*(?:[-+=]|\\d+[.)](?!\\d))");

    private static final int LINE_MAX = 400;

    private DraftText() {}

    /** Returns running text, or a code span if the tracker would act on something in it. */
    static String prose(String text) {
        return ACTIVE.matcher(text).find() ? Markdown.code(text) : Markdown.escaped(text);
    }

    static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    /** Returns the lines of a log, each cut to a length that a tracker can show. */
    static String lines(String text) {
        return text.lines().map(line -> cut(line, LINE_MAX)).collect(Collectors.joining("\n"));
    }

    static String list(List<String> items) {
        int last = items.size() - 1;
        return last < 1
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }
}
