package io.minos.scenarios.logs.internal;

import io.minos.reports.plot.Markup;
import java.io.PrintWriter;
import java.io.Writer;

/**
 * What is printed here is text and nothing else: a key, a value or a node's log may hold characters that move the cursor, change
 * colours or turn the direction of a line, and they come out visibly.
 */
public final class PlainText extends Writer {
    private final PrintWriter out;

    private PlainText(PrintWriter out) {
        this.out = out;
    }

    public static PrintWriter on(PrintWriter out) {
        return new PrintWriter(new PlainText(out), true);
    }

    /** On one line, whatever is in it: nobody's text may look like a line of ours. */
    public static String line(String text) {
        return text.strip().replace("\r\n", "\n").replace('\n', '␊');
    }

    @Override
    public void write(char[] characters, int from, int length) {
        out.write(Markup.visible(new String(characters, from, length)));
    }

    @Override
    public void flush() {
        out.flush();
    }

    @Override
    public void close() {
        out.close();
    }
}
