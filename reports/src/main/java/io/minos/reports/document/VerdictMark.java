package io.minos.reports.document;

import io.minos.checker.verdict.Verdict;
import java.util.Locale;

/** A verdict on the page: its name beside a glyph of its own, in a shape and a colour of its own. */
public final class VerdictMark {
    private VerdictMark() {}

    public static Markup badge(Verdict verdict) {
        return Markup.of("span", glyph(verdict) + " " + verdict, "class", "badge " + css(verdict));
    }

    public static String glyph(Verdict verdict) {
        return switch (verdict) {
            case VALID -> "✓";
            case INVALID -> "✗";
            case UNKNOWN -> "?";
        };
    }

    /** The class of what is coloured by the verdict. */
    public static String css(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }
}
