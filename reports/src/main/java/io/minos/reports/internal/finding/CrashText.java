package io.minos.reports.internal.finding;

import io.minos.checker.internal.logs.NodeLogs;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reduces what a node logged as it crashed to the words that are the same in every run. */
public final class CrashText {

    private static final String LOGGED = " logged: ";
    private static final Pattern SIGNAL = Pattern.compile(" died of (\\S+)");
    private static final Pattern DIRECTORY = Pattern.compile("(?<![\\w.])\\.{0,2}/[^\\s\"']*/");
    /** The timestamp and the process at the start of a line, once their numbers are gone. */
    private static final Pattern LINE_START = Pattern.compile(
            "^(?:(?:[^\\s#]{0,2}#\\S*+|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) ++){1,8}(?=\\S)");
    private static final Pattern WRAPPING = Pattern.compile(
            "^(?:panic: |Caused by: |Exception in thread \"[^\"]*\" )|(?: \\[recovered[^\\]]*\\]|….*|\\.)++$");
    /** A summary is cut at a fixed length, which keeps less of a message whose numbers are longer. */
    private static final int LENGTH_MAX = 120;

    private CrashText() {}

    /** Returns the message without numbers, directories and timestamp; empty if the summary quotes no crash. */
    public static String in(String summary) {
        int logged = summary.indexOf(LOGGED);
        if (logged < 0) {
            return SIGNAL.matcher(summary).results().findFirst().map(found -> found.group(1)).orElse("");
        }
        String line = summary.substring(logged + LOGGED.length());
        String message = field(line, "panic").or(() -> field(line, "msg")
                .map(words -> words + field(line, "error").map(error -> ": " + error).orElse(""))).orElse(line);
        message = NodeLogs.withoutNumbers(DIRECTORY.matcher(message).replaceAll(""));
        message = WRAPPING.matcher(LINE_START.matcher(message).replaceFirst("")).replaceAll("");
        return message.substring(0, Math.min(message.length(), LENGTH_MAX)).strip();
    }

    private static Optional<String> field(String json, String name) {
        return Pattern.compile("\"" + name + "\": ?\"([^\"]+)").matcher(json).results().findFirst()
                .map(found -> found.group(1));
    }
}
