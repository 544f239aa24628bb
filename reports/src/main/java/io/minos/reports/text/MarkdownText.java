package io.minos.reports.text;

import io.minos.reports.plot.Markup;

/** Puts other people's text into Markdown. */
public final class MarkdownText {

    private MarkdownText() {}

    /** Returns the text on one line, with nothing in it that is taken for Markdown or HTML. */
    public static String escaped(String text) {
        return Markup.visible(text).replaceAll("([\\\\`*_\\[\\]<>|~#])", "\\\\$1").replaceAll("\\R", " ");
    }
}
