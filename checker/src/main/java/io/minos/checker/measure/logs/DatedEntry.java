package io.minos.checker.measure.logs;

import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreProfile;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A line of a log with its first continuation, which is where Java puts an exception's message.
 *
 * @param number its position in the log
 * @param nanos on the history's clock, or {@link #NO_TIME} before the log's first timestamp
 * @param frame the innermost function of the store in the stack trace that follows it; empty if there is none
 */
public record DatedEntry(int number, long nanos, String text, String frame) {
    public static final long NO_TIME = Long.MIN_VALUE;
    /** A line is cut only after its passwords are masked, but no more than this is kept until then. */
    static final int KEPT_MAX = 4_000;

    private static final int TEMPLATE_WORDS_MAX = 24;
    /** A structured entry has its variable parts in fields after the message. Only those of an error tell much. */
    private static final Pattern MESSAGE = Pattern.compile("(?:\"(?:msg|message)\": ?|\\bmsg=)\"[^\"]*+");
    /** The first such word of an entry is its level. */
    private static final Pattern LEVEL = Pattern.compile("(?i)\\b(?:(?<error>err|error|fatal|panic|severe"
            + "|[EC](?= \\|)|^[EF]\\d{4})|(?<warning>wrn|warn|warning|W(?= \\|)|^W\\d{4})|(?<debug>dbg|debug|trace)"
            + "|inf|info|I(?= \\|)|^I\\d{4})\\b");

    /** How grave the store itself says that an entry is. */
    public enum Level {
        ERROR,
        WARNING,
        INFO,
        DEBUG,
        NONE
    }

    /** An entry whose continuations are still being read. */
    private static final class Open {
        private final int number;
        private final long nanos;
        private final String line;
        private String continuation = "";
        private @Nullable StackFrames frames;

        Open(int number, long nanos, String line) {
            this.number = number;
            this.nanos = nanos;
            this.line = line;
        }

        void add(String next, LogFormat format) {
            frames = frames == null ? new StackFrames(format) : frames;
            frames.read(next);
            // Python names the exception only after its frames.
            boolean isAwaited = continuation.isEmpty() || continuation.startsWith(NodeLogs.PYTHON_TRACE);
            if (isAwaited && !next.isBlank() && !Character.isWhitespace(next.charAt(0))) continuation = next;
        }

        boolean awaitsException() {
            return line.startsWith(NodeLogs.PYTHON_TRACE) && continuation.isEmpty();
        }

        DatedEntry close() {
            return new DatedEntry(
                    number,
                    nanos,
                    continuation.isEmpty() ? line : line + "\n" + continuation,
                    frames == null ? "" : frames.frame());
        }
    }

    /** Reads a log without holding it in memory. */
    public static void read(Supplier<Stream<String>> log, LogClock clock, Consumer<DatedEntry> each) {
        read(log, clock, StoreProfile.EMPTY.logs(), each);
    }

    static void read(Supplier<Stream<String>> log, LogClock clock, LogFormat format, Consumer<DatedEntry> each) {
        try (Stream<String> lines = clock.lines(log)) {
            Open open = null;
            boolean hasTimestamps = false;
            int number = 0;
            for (Iterator<String> rest = lines.iterator(); rest.hasNext(); number++) {
                String whole = rest.next();
                String line = whole.substring(0, Math.min(whole.length(), KEPT_MAX));
                long nanos = clock.nanos(line).orElse(NO_TIME);
                if (line.startsWith("+ ")) continue; // Minos has written that line, the command of the node.
                boolean continues = line.isBlank()
                        || (!clock.hasTimestamp()
                                && (hasTimestamps
                                        || Character.isWhitespace(line.charAt(0))
                                        || (open != null && open.awaitsException())));
                hasTimestamps |= clock.hasTimestamp();
                if (continues) {
                    if (open != null) open.add(line, format);
                    continue;
                }
                if (open != null) each.accept(open.close());
                open = new Open(number, nanos, line);
            }
            if (open != null) each.accept(open.close());
        }
    }

    public Level level() {
        return level(text);
    }

    static Level level(String text) {
        Matcher level = LEVEL.matcher(text);
        if (!level.find()) return Level.NONE;
        return level.group("error") != null
                ? Level.ERROR
                : level.group("warning") != null
                        ? Level.WARNING
                        : level.group("debug") != null ? Level.DEBUG : Level.INFO;
    }

    /** Returns the first words of each line, without numbers, ids and paths, which differ between nodes and runs. */
    public String template() {
        Matcher message = MESSAGE.matcher(text);
        int end = message.find() && text.lastIndexOf("error", message.start()) < 0 && !text.contains("\n")
                ? message.end()
                : text.length();
        var template = new StringBuilder();
        int start = 0;
        int words = 0;
        boolean varies = false;
        for (int i = 0; i <= end; i++) {
            char c = i < end ? text.charAt(i) : ' ';
            if (Character.isLetterOrDigit(c) || "/._-".indexOf(c) >= 0) {
                varies |= Character.isDigit(c) || c == '/';
                continue;
            }
            if (!varies && i - start > 1 && words++ < TEMPLATE_WORDS_MAX) {
                template.append(text, start, i).append(' ');
            }
            words = c == '\n' ? 0 : words;
            start = i + 1;
            varies = false;
        }
        return template.toString();
    }
}
