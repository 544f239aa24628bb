package io.minos.scenarios.os.terminal;

import io.minos.format.output.Secrets;
import io.minos.reports.document.Markup;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The console, on which everything is text. A key, a value, a name or a node's log may hold characters that begin a
 * line, move the cursor or give a command to a CI runner, and they come out visibly. Secrets are masked. A line ends only by
 * {@code println}, by the format of {@code printf}, or within a {@link #document}.
 */
public final class PlainText extends PrintWriter {
    private static final char LINE_FEED = '␊';
    /** GitHub Actions, Azure Pipelines and TeamCity obey {@code ##[}, {@code ##vso[} and {@code ##teamcity[}. */
    private static final Pattern BEFORE_BRACKET = Pattern.compile("##[a-zA-Z]*\\z");

    private static final int TAIL_MAX = 16;

    private final PrintWriter console;
    /** The end of the current line, without its indentation. A command may be split between two writes. */
    private final StringBuilder tail = new StringBuilder();

    private PlainText(PrintWriter console) {
        super(console, true);
        this.console = console;
    }

    public static PrintWriter on(PrintWriter out) {
        return out instanceof PlainText ? out : new PlainText(out);
    }

    /** Returns the writer that gets what is printed on this one. */
    public static PrintWriter behind(PrintWriter out) {
        return out instanceof PlainText plain ? plain.console : out;
    }

    /** Prints the lines of a text that Minos has laid out, such as a table, JSON or YAML. */
    public static void document(PrintWriter out, String text) {
        Markup.visible(text).lines().forEach(out::println);
    }

    /** Returns the text as one line, for a part of a document or for a place other than this console. */
    public static String line(String text) {
        return Markup.visible(text.strip().replace("\r\n", "\n").replace('\n', LINE_FEED));
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character));
    }

    @Override
    public void write(char[] characters, int from, int length) {
        write(new String(characters, from, length));
    }

    @Override
    public void write(String text, int from, int length) {
        String visible = Markup.visible(
                Secrets.masked(text.substring(from, from + length)).replace('\n', LINE_FEED));
        var shown = new StringBuilder(visible.length());
        synchronized (lock) {
            visible.chars().forEach(character -> show((char) character, shown));
            console.write(shown.toString());
        }
    }

    /** Spells the character that would complete a command by its number, which means the same in a string of JSON. */
    private void show(char character, StringBuilder shown) {
        boolean commands = character == ':'
                ? ":".contentEquals(tail)
                : character == '[' && BEFORE_BRACKET.matcher(tail).find();
        if (commands) {
            shown.append("\\u%04x".formatted((int) character));
        } else {
            shown.append(character);
        }
        if (!tail.isEmpty() || !(Character.isWhitespace(character) || Character.isSpaceChar(character))) {
            tail.append(character).delete(0, Math.max(0, tail.length() - TAIL_MAX));
        }
    }

    @Override
    public void println() {
        synchronized (lock) {
            tail.setLength(0);
            super.println();
        }
    }

    @Override
    public PrintWriter format(String format, @Nullable Object... arguments) {
        return format(Locale.getDefault(Locale.Category.FORMAT), format, arguments);
    }

    @Override
    public PrintWriter format(Locale locale, String format, @Nullable Object... arguments) {
        Object[] inline = Arrays.stream(arguments)
                .map(argument -> String.valueOf(argument).contains("\n")
                        ? String.valueOf(argument).replace('\n', LINE_FEED)
                        : argument)
                .toArray();
        String[] lines = String.format(locale, format, inline).split("\n", -1);
        synchronized (lock) {
            Arrays.stream(lines, 0, lines.length - 1).forEach(this::println);
            write(lines[lines.length - 1]);
            flush();
        }
        return this;
    }
}
