package io.minos.checker.measure.logs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.verdict.Crash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The lines of a log about one crash or exception: the reason, the runtime's repetition of it, and the stack trace. */
final class CrashReport {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String GO_PANIC = "panic: ";
    /** What runtimes print around and between the frames of a trace. */
    private static final Pattern OF_TRACE = Pattern.compile("\\s|$|goroutine \\d|runtime stack:|\\[signal |PC=0x|#"
            + "|created by |Caused by: |(?:panic|\\S+\\.\\S+)\\(.*\\)$|The above exception |During handling of "
            + "|(?:Previous )?(?i:read|write) at 0x|Goroutine \\d");

    private static final Pattern EXCEPTION = Pattern.compile("[\\w.$]*(?:Exception|Error|Throwable)[\\w$]*(?::|$)");
    /** Other threads may log so many lines before the rest of a report comes. */
    private static final int INTERRUPTION_MAX = 50;
    /** A reason may have so many lines before its trace begins. */
    private static final int REASON_LINES_MAX = 10;

    private static final int LINES_MAX = 30;
    /** An exit quotes a line that may have been cut. */
    private static final int QUOTE_COMPARED_MAX = 100;

    final boolean isFatal;
    /** Which of the node's processes wrote it; empty if the log has no times. */
    final OptionalLong life;

    private final LogFormat format;
    private final StackFrames frames;
    private final List<String> lines;
    /** Its lines other than frames, as an exit quotes them. */
    private final List<String> texts = new ArrayList<>();

    private String message;
    private long last;
    private boolean hasPanicked;
    private boolean hasTrace;
    private boolean inPythonTrace;
    private boolean awaitsPythonTrace;

    /**
     * @param isFatal false if the first line only begins a stack trace
     * @param before the lines before the first, of which the last names the exception of a JVM's trace
     */
    CrashReport(
            LogFormat format, boolean isFatal, long number, String line, Collection<String> before, OptionalLong life) {
        this.format = format;
        this.isFatal = isFatal;
        this.life = life;
        frames = new StackFrames(format);
        lines = new ArrayList<>(before.stream().map(NodeLogs::shortened).toList());
        message = isFatal || lines.isEmpty() ? line : lines.get(lines.size() - 1);
        if (!isFatal) before.stream().skip(Math.max(0, before.size() - 2)).forEach(one -> texts.add(text(one)));
        add(number, line);
    }

    /** @param isFatalLine whether the line would begin a report of a crash by itself */
    boolean goesOnWith(long number, String line, boolean isFatalLine, boolean isTraceLine) {
        long gap = number - last;
        if (gap > INTERRUPTION_MAX) return false;
        if (isFatalLine && isFatal && repeatsReason(line)) return true;
        if (line.startsWith(NodeLogs.PYTHON_TRACE)) return gap == 1 && (awaitsPythonTrace || !hasTrace);
        if (gap == 1 && (inPythonTrace || OF_TRACE.matcher(line).lookingAt())) return true;
        if (gap == 1 && !hasTrace && EXCEPTION.matcher(line).lookingAt()) return true;
        return isTraceLine && !hasTrace && (hasPanicked || gap <= REASON_LINES_MAX);
    }

    /** Go's loggers panic with the words that they have logged, and etcd may catch that and log it again. */
    private boolean repeatsReason(String line) {
        String words = line.startsWith(GO_PANIC)
                ? line.substring(GO_PANIC.length()).replaceFirst(" \\[recovered.*", "")
                : json(line).path("panic").asText();
        return (!hasPanicked && !words.isBlank() && texts.stream().anyMatch(text -> text.contains(words.strip())))
                || format.is(LineKind.REPEATS_CRASH, line);
    }

    void add(long number, String line) {
        last = number;
        boolean isFrame = StackFrames.isFrame(line);
        boolean namesException = (inPythonTrace && !line.startsWith(" ")) || line.startsWith("Caused by: ");
        if (namesException && !isFatal) message = line;
        inPythonTrace = line.startsWith(NodeLogs.PYTHON_TRACE) || (inPythonTrace && !namesException);
        awaitsPythonTrace = line.endsWith(" exception:")
                || line.endsWith(" exception occurred:")
                || (awaitsPythonTrace && line.isBlank());
        hasPanicked |= line.startsWith(GO_PANIC);
        hasTrace |= isFrame;
        frames.read(line);
        JsonNode trace = json(line).path("stacktrace");
        if (trace.isTextual()) (trace.asText() + "\n\n").lines().forEach(frames::read);
        if (!isFrame && (namesException || texts.size() < LINES_MAX)) texts.add(text(line));
        if (lines.size() < (namesException ? 2 * LINES_MAX : LINES_MAX)) lines.add(NodeLogs.shortened(line));
    }

    /** Returns whether this is the report from which an exit has its quotation. */
    boolean has(String quoted) {
        String start = quoted.substring(0, Math.min(quoted.length(), QUOTE_COMPARED_MAX));
        return !start.isEmpty() && texts.stream().anyMatch(text -> text.contains(start));
    }

    long lastLine() {
        return last;
    }

    Crash crash() {
        return new Crash(message.strip(), frames.frame());
    }

    List<String> lines() {
        return lines;
    }

    private static String text(String line) {
        JsonNode entry = json(line);
        return (entry.has("msg")
                        ? entry.get("msg").asText() + ": " + entry.path("error").asText() + " "
                                + entry.path("panic").asText()
                        : line)
                .replaceAll("\\p{Cntrl}", " ");
    }

    private static JsonNode json(String line) {
        try {
            return line.startsWith("{") ? JSON.readTree(line) : MissingNode.getInstance();
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
