package io.minos.scenarios.launch.console;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.process.ShutdownHook;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The terminal of a person. Its last line says what is happening, and gives way to whatever is printed through
 * {@link #above}, so no other code has to know of it. Thread-safe.
 */
public final class Screen {
    private static final String ERASE = "\r\u001b[K";
    /** A line that wraps cannot be rewritten, and wide characters or a resized window would make it wrap. */
    private static final String WRAP_OFF = "\u001b[?7l";

    private static final String WRAP_ON = "\u001b[?7h";
    private static final String BETWEEN = " | ";
    private static final int USUAL_COLUMNS = 80;
    /** The terminal echoes ^C at the end of the line, which could not be erased if that made it wrap. */
    private static final int ECHO_COLUMNS = 3;

    private static final long PAINT_MILLIS = 200;

    private final PrintWriter terminal;
    private final IntSupplier width;
    private final boolean coloured;
    private final LongSupplier nanos;
    /** What is under way, from the whole command to its latest run. */
    private final List<Supplier<String>> activities = new ArrayList<>();

    private final Set<String> shown = ConcurrentHashMap.newKeySet();
    private volatile boolean brief;
    private int columns = USUAL_COLUMNS;
    private long sinceNanos;
    private String painted = "";
    private boolean inMidLine;
    private boolean ended;

    Screen(PrintWriter terminal, IntSupplier width, boolean coloured, LongSupplier nanos) {
        this.terminal = terminal;
        this.width = width;
        this.coloured = coloured;
        this.nanos = nanos;
    }

    /** Returns the screen of this process, if a person watches it. Only the owner of the process may call it. */
    public static Optional<Screen> ofProcess(PrintWriter out) {
        if (System.console() == null || !isWatched(System.getenv())) {
            return Optional.empty();
        }
        var screen = new Screen(out, Screen::measure, isColoured(System.getenv()), System::nanoTime);
        ProgressLine.use(screen);
        Daemons.start(
                "progress",
                () -> Waits.unlessInterrupted(() -> {
                    while (true) {
                        Thread.sleep(PAINT_MILLIS);
                        screen.paint();
                    }
                }));
        new ShutdownHook("progress-shutdown", screen::end);
        return Optional.of(screen);
    }

    /** The log of a CI job keeps every version of a line, even if the job has a terminal. */
    static boolean isWatched(Map<String, String> environment) {
        return environment.getOrDefault("CI", "").isEmpty() && !"dumb".equals(environment.get("TERM"));
    }

    static boolean isColoured(Map<String, String> environment) {
        return environment.getOrDefault("NO_COLOR", "").isEmpty();
    }

    /** Java cannot ask a terminal for its size. */
    private static int measure() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (var output = stty.getInputStream()) {
                String size = stty.waitFor(2, TimeUnit.SECONDS)
                        ? new String(output.readAllBytes(), StandardCharsets.US_ASCII).strip()
                        : "";
                return size.matches("\\d+ [1-9]\\d{0,4}")
                        ? Integer.parseInt(size.substring(size.indexOf(' ') + 1))
                        : USUAL_COLUMNS;
            } finally {
                stty.destroy();
            }
        } catch (IOException e) {
            return USUAL_COLUMNS;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return USUAL_COLUMNS;
        }
    }

    /** Returns a writer whose lines appear above the line of progress. */
    public PrintWriter above(PrintWriter out) {
        return new Above(this, new Writer() {
            @Override
            public void write(char[] characters, int from, int length) {
                print(out, new String(characters, from, length));
            }

            @Override
            public void flush() {
                out.flush();
            }

            @Override
            public void close() {
                out.close();
            }
        });
    }

    private static final class Above extends PrintWriter {
        private final Screen screen;

        Above(Screen screen, Writer out) {
            super(out, true);
            this.screen = screen;
        }
    }

    private static Optional<Screen> behind(PrintWriter out) {
        return PlainText.behind(out) instanceof Above above ? Optional.of(above.screen) : Optional.empty();
    }

    static boolean shows(PrintWriter out) {
        return behind(out).isPresent();
    }

    /** Makes the output brief, if it goes to a screen. */
    public static void beBrief(PrintWriter out) {
        behind(out).ifPresent(screen -> screen.brief = true);
    }

    /** Returns the screen that this writer prints on, unless the output is to have every line. */
    public static Optional<Screen> brief(PrintWriter out) {
        return behind(out).filter(screen -> screen.brief);
    }

    /** Prints a line that brief output does without. */
    public static void detail(PrintWriter out, String line) {
        if (brief(out).isEmpty()) {
            out.println(line);
        }
    }

    /** Prints the line that introduces a run. In a brief series, the line of progress does that. */
    public static void heading(PrintWriter out, String line) {
        if (brief(out).filter(Screen::isInSeries).isEmpty()) {
            out.println(line);
        }
    }

    /** Prints a sentence. A brief screen breaks it between words, and does not repeat it for each run of a series. */
    public static void remark(PrintWriter out, String sentence) {
        Optional<Screen> screen = brief(out);
        if (screen.isEmpty()) {
            out.println(sentence);
        } else if (screen.get().isFirstSight(sentence)) {
            screen.get().show(brief -> brief.paragraph(sentence));
        }
    }

    /** Prints the first cells of a row and its text, which a screen breaks between words. A pipe gets one line. */
    public static void row(PrintWriter out, String cells, String text) {
        behind(out)
                .ifPresentOrElse(
                        screen -> screen.show(brief -> brief.hanging(cells, text)),
                        () -> out.println(cells + PlainText.line(text)));
    }

    /** Prints a verdict and its sentence. A pipe gets one line. */
    public static void verdict(PrintWriter out, String word, String sentence) {
        behind(out)
                .ifPresentOrElse(
                        screen -> screen.show(brief -> brief.gap().verdict(word, sentence)),
                        () -> out.println(PlainText.line(word + ": " + sentence)));
    }

    /** Prints what the author lays out. */
    public void show(Consumer<Brief> author) {
        var text = new Brief(width.getAsInt(), coloured);
        author.accept(text);
        text.lines().forEach(line -> print(terminal, line + System.lineSeparator()));
    }

    /** Returns whether a run that ends now is one of several. */
    synchronized boolean isInSeries() {
        return !activities.isEmpty();
    }

    /** Returns true once for each remark or finding. */
    boolean isFirstSight(String subject) {
        return shown.add(subject);
    }

    private synchronized void print(PrintWriter out, String text) {
        if (!text.isEmpty()) {
            erase();
            out.print(text);
            out.flush();
            inMidLine = !text.endsWith("\n");
        }
    }

    synchronized void begin(Supplier<String> activity) {
        if (activities.isEmpty()) {
            sinceNanos = nanos.getAsLong();
            columns = width.getAsInt();
        }
        activities.add(activity);
    }

    synchronized void finish(Supplier<String> activity) {
        activities.remove(activity);
        if (activities.isEmpty()) {
            erase();
        }
    }

    /** What is said after Ctrl-C must be the last word. */
    public synchronized void end() {
        erase();
        ended = true;
    }

    void paint() {
        List<Supplier<String>> current;
        synchronized (this) {
            current = List.copyOf(activities);
        }
        // An activity may take a lock whose holder is printing.
        List<String> texts = current.stream()
                .map(Supplier::get)
                .map(PlainText::line)
                .filter(text -> !text.isEmpty())
                .toList();
        synchronized (this) {
            if (ended || inMidLine || texts.isEmpty() || !current.equals(activities)) {
                return;
            }
            long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - sinceNanos);
            String time = String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
            String text = fitted(texts, columns - ECHO_COLUMNS - time.length() - 2);
            String line = (coloured ? "\u001b[2m" + time + "\u001b[0m" : time) + "  " + text;
            if (!line.equals(painted)) {
                painted = line;
                terminal.print("\r" + WRAP_OFF + line + "\u001b[K" + WRAP_ON);
                terminal.flush();
            }
        }
    }

    /** Shows the whole and its latest part. Each may have half of the room, and what the other leaves. */
    private static String fitted(List<String> texts, int room) {
        if (texts.size() == 1) {
            return cut(texts.get(0), room);
        }
        String part = texts.get(texts.size() - 1);
        String whole = cut(texts.get(0), Math.max(room / 2, room - BETWEEN.length() - part.length()));
        return cut(whole + BETWEEN + part, room);
    }

    private static String cut(String text, int room) {
        return text.codePointCount(0, text.length()) <= room
                ? text
                : text.substring(0, text.offsetByCodePoints(0, Math.max(0, room - 1))) + "…";
    }

    private void erase() {
        if (!painted.isEmpty()) {
            painted = "";
            terminal.print(ERASE);
            terminal.flush();
        }
    }
}
