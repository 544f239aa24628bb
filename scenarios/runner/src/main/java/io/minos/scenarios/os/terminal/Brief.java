package io.minos.scenarios.os.terminal;

import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.Clue;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.reports.finding.ClueText;
import io.minos.reports.plot.Units;
import io.minos.reports.text.AnomalyText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a command says, at one of two levels of detail: a few lines for a terminal, laid out for its width, or in full
 * for a log, where no line is broken and details are added. Any text may be a store's, and comes out as
 * {@link PlainText} shows it. Nothing is ever cut off.
 */
public final class Brief {
    /** The most lines of a pass, unless even the topics of its limits need more. */
    public static final int PASS_LINES_MAX = 8;

    private static final int LABEL_COLUMNS = 9;
    private static final int COLUMNS_MIN = 24;
    /** Longer lines of prose are hard to read. */
    private static final int COLUMNS_MAX = 120;
    /** A number stays on the line of its unit. */
    private static final Pattern UNIT = Pattern.compile("\\d m?s\\b");

    private static final String INDENT = "  ";
    private static final String PLAIN = "";
    private static final String BOLD = "1";
    private static final String FAINT = "2";
    private static final String RED = "1;31";
    private static final String GREEN = "1;32";
    private static final String YELLOW = "1;33";
    private static final String CYAN = "36";

    /** Something that a verdict leaves out. The topic names it where the sentence has no room. */
    public record Limit(String sentence, String topic) {
        /** Returns a limit that is always said in full. */
        public static Limit whole(String sentence) {
            return new Limit(sentence, "");
        }

        /** Returns the limit without its sentence, if it has a topic. */
        public Limit shortened() {
            return topic.isEmpty() ? this : new Limit("", topic);
        }
    }

    private final int columns;
    private final boolean coloured;
    private final boolean isFull;
    private final List<String> lines = new ArrayList<>();

    public Brief(int columns, boolean coloured) {
        this(Math.clamp(columns, COLUMNS_MIN, COLUMNS_MAX), coloured, false);
    }

    private Brief(int columns, boolean coloured, boolean isFull) {
        this.columns = columns;
        this.coloured = coloured;
        this.isFull = isFull;
    }

    /** Returns the lines that the author writes for a log. */
    public static List<String> inFull(Consumer<Brief> author) {
        var text = new Brief(Integer.MAX_VALUE, false, true);
        author.accept(text);
        return text.lines();
    }

    public boolean isFull() {
        return isFull;
    }

    /** Adds a line that a terminal does without. */
    public Brief detail(String line) {
        return isFull ? paragraph(line) : this;
    }

    /** Adds a verdict such as {@code VALID} or {@code FAILED}, and the sentence that goes with it. */
    public Brief verdict(String word, String sentence) {
        List<String> wrapped = wrapped(word + ": " + sentence, columns);
        lines.add(
                styled(colourOf(word), word + ":") + styled(BOLD, wrapped.get(0).substring(word.length() + 1)));
        wrapped.stream().skip(1).forEach(line -> lines.add(styled(BOLD, line)));
        return this;
    }

    /** Adds the verdict of one among several runs. */
    public Brief outcome(String word, String text) {
        return labelled(colourOf(word), word, PLAIN, wrapped(text, columns - LABEL_COLUMNS));
    }

    public Brief paragraph(String text) {
        wrapped(text, columns).forEach(line -> lines.add(styled(PLAIN, line)));
        return this;
    }

    /** Adds nothing if the text is empty. */
    public Brief row(String label, String text) {
        return labelled(FAINT, label, PLAIN, wrapped(text, columns - LABEL_COLUMNS));
    }

    /** Adds a row of a table, whose text continues under its own beginning unless the terminal is narrow. */
    public Brief hanging(String cells, String text) {
        if (text.isBlank() || columns - cells.length() < COLUMNS_MIN) {
            return paragraph(cells + text);
        }
        String margin = cells;
        for (String line : wrapped(text, columns - cells.length())) {
            lines.add(styled(PLAIN, margin + line));
            margin = " ".repeat(cells.length());
        }
        return this;
    }

    /** Adds a row whose label must catch the eye. */
    public Brief alert(String label, String text) {
        return labelled(RED, label, PLAIN, wrapped(text, columns - LABEL_COLUMNS));
    }

    /** Adds a path or a command. It stays on one line, so that it can be copied. */
    public Brief literal(String label, String text) {
        return labelled(FAINT, label, CYAN, List.of(PlainText.line(text)));
    }

    public Brief file(String label, Path file) {
        return literal(label, fromHere(file).toString());
    }

    /** Returns the way from the working directory to a file below it, and any other path as it is. */
    public static Path fromHere(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) && !file.equals(here) ? here.relativize(file) : file;
    }

    /** Adds a row of one line, which counts the items that do not fit. */
    public Brief items(String label, List<String> items) {
        String text = String.join(", ", items);
        for (int shown = items.size() - 1; shown > 0 && text.length() > columns - LABEL_COLUMNS; shown--) {
            text = String.join(", ", items.subList(0, shown)) + " and " + (items.size() - shown) + " more";
        }
        return row(label, text);
    }

    /**
     * Adds the row {@code limits}. The longest sentences give way to their topics until the lines of a pass suffice.
     * Each sentence begins a line if there is room for that.
     *
     * @param linesAfter how many lines will follow
     * @param source has all the sentences, such as "the report"
     */
    public Brief limits(List<Limit> limits, int linesAfter, String source) {
        long room = isFull
                ? Long.MAX_VALUE
                : PASS_LINES_MAX
                        - linesAfter
                        - lines.stream().dropWhile(String::isEmpty).count();
        List<Limit> shown = new ArrayList<>(limits);
        List<Limit> longestFirst = limits.stream()
                .sorted(Comparator.comparingInt(
                        limit -> limit.topic().length() - limit.sentence().length()))
                .toList();
        for (Limit limit : longestFirst) {
            if (together(sentences(shown, source)).size() > room) {
                shown.set(shown.indexOf(limit), limit.shortened());
            }
        }
        List<String> sentences = sentences(shown, source);
        List<String> apart = sentences.stream()
                .flatMap(sentence -> together(List.of(sentence)).stream())
                .toList();
        return labelled(YELLOW, "limits", PLAIN, apart.size() <= room ? apart : together(sentences));
    }

    /** The requests of an outage are only its first and its last, and its summary says more than they do. */
    public Brief counterexample(CheckResult check, Anomaly anomaly) {
        return check.check().equals(RecoveryCheck.NAME) ? this : counterexample(anomaly);
    }

    /** Adds the operations that contradict each other. Their drawing is skipped where the terminal would break it. */
    public Brief counterexample(Anomaly anomaly) {
        int room = columns - INDENT.length();
        List<String> text = AnomalyText.of(anomaly, isFull ? AnomalyText.WIDTH : room);
        if (text.isEmpty()) {
            return this;
        }
        List<String> drawing = text.stream().takeWhile(line -> !line.isEmpty()).toList();
        if (drawing.stream().allMatch(line -> line.length() <= room)) {
            gap();
            drawing.forEach(line -> lines.add(INDENT + styled(PLAIN, line)));
        }
        text.stream().skip(drawing.size()).forEach(this::step);
        return gap();
    }

    /** Adds the facts that locate a bug. What they quote stays on its lines, so that it can be searched for. */
    public Brief clues(ClueText text) {
        for (Clue clue : text.clues()) {
            row(ClueText.label(clue), clue.sentence());
            ClueText.lines(clue, Units::moment)
                    .forEach(line -> lines.add(" ".repeat(LABEL_COLUMNS)
                            + INDENT
                            + (line.startsWith(" ") ? INDENT : "")
                            + styled(PLAIN, PlainText.line(line))));
        }
        return this;
    }

    private void step(String line) {
        if (line.isBlank()) {
            gap();
            return;
        }
        String margin = INDENT + (line.startsWith(" ") ? INDENT : "");
        List<String> wrapped = wrapped(line, columns - margin.length() - INDENT.length());
        Stream.concat(Stream.of(wrapped.get(0)), wrapped.stream().skip(1).map(INDENT::concat))
                .forEach(part -> lines.add(margin + styled(PLAIN, part)));
    }

    /** Adds an empty line, unless the last one is empty. */
    public Brief gap() {
        if (lines.isEmpty() || !lines.get(lines.size() - 1).isEmpty()) {
            lines.add("");
        }
        return this;
    }

    /** Returns the lines, whose only control characters are those of the colours. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    private Brief labelled(String labelStyle, String label, String textStyle, List<String> text) {
        String margin = styled(labelStyle, label) + " ".repeat(Math.max(1, LABEL_COLUMNS - label.length()));
        for (String line : text) {
            lines.add(margin + styled(textStyle, line));
            margin = " ".repeat(LABEL_COLUMNS);
        }
        return this;
    }

    private static List<String> sentences(List<Limit> limits, String source) {
        String topics = limits.stream()
                .filter(limit -> limit.sentence().isEmpty())
                .map(Limit::topic)
                .filter(topic -> !topic.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        return Stream.concat(
                        limits.stream().map(limit -> limit.sentence().strip()),
                        Stream.of(topics.isEmpty() ? "" : "See " + source + " for " + topics + "."))
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .toList();
    }

    private List<String> together(List<String> sentences) {
        return wrapped(String.join(" ", sentences), columns - LABEL_COLUMNS);
    }

    /** A word that is longer than a line stays whole, since it may be a key or a path. */
    private static List<String> wrapped(String text, int width) {
        List<String> wrapped = new ArrayList<>();
        String rest = PlainText.line(text);
        while (!rest.isEmpty()) {
            int end = rest.length() <= width ? -1 : rest.lastIndexOf(' ', width);
            if (end < 0 && rest.length() > width) {
                end = rest.indexOf(' ');
            } else if (end > 0
                    && UNIT.matcher(rest).region(end - 1, rest.length()).lookingAt()
                    && rest.lastIndexOf(' ', end - 1) > 0) {
                end = rest.lastIndexOf(' ', end - 1);
            }
            wrapped.add(end < 0 ? rest : rest.substring(0, end));
            rest = end < 0 ? "" : rest.substring(end + 1).stripLeading();
        }
        return wrapped;
    }

    private static String colourOf(String verdict) {
        return switch (verdict) {
            case "VALID", "SHIP" -> GREEN;
            case "INVALID", "FAILED", "DO NOT SHIP" -> RED;
            default -> YELLOW;
        };
    }

    private String styled(String style, String text) {
        var plain = new StringWriter();
        PlainText.on(new PrintWriter(plain)).print(text);
        return coloured && !style.isEmpty() && !text.isEmpty()
                ? "\u001b[" + style + "m" + plain + "\u001b[0m"
                : plain.toString();
    }
}
