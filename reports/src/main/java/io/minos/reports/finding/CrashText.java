package io.minos.reports.finding;

import io.minos.checker.history.index.OlderAnomalies;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.NodeExcerpt;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reduces what a node logged as it crashed to the words that are the same in every run. */
public final class CrashText {

    private static final Pattern DIRECTORY = Pattern.compile("(?<![\\w.])\\.{0,2}/[^\\s\"']*/");
    /** The timestamp and the process at the start of a line, once their numbers are gone. */
    private static final Pattern LINE_START = Pattern.compile(
            "^(?:(?:[^\\s#]{0,2}#\\S*+|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) ++){1,8}(?=\\S)");

    private static final Pattern WRAPPING = Pattern.compile(
            "^(?:panic: |Caused by: |Exception in thread \"[^\"]*\" )|(?: \\[recovered[^\\]]*\\]|….*|\\.)++$");
    /** A summary is cut at a fixed length, which keeps less of a message whose numbers are longer. */
    private static final int LENGTH_MAX = 120;

    private static final int START_MAX = 30;
    /** A time of day anywhere in a line, with the date before it. */
    private static final Pattern TIMESTAMP =
            Pattern.compile("(?<!\\S)(?:\\S{0,12}\\d[-/.]\\d\\d[-/.]\\d{2,4} )?\\S{0,30}\\d:\\d\\d:\\d\\d\\S*+ ?");

    private CrashText() {}

    /**
     * Returns the message of an anomaly of {@code node-logs} or {@code recovery}, without numbers, directories and
     * timestamp. It is the same for all anomalies of one crash, and empty if the anomaly has none.
     */
    public static String message(Anomaly anomaly) {
        Crash crash = OlderAnomalies.typed(anomaly).crash();
        if (crash == null) return "";
        String whole =
                plain(TIMESTAMP.matcher(words(crash.message())).replaceAll("").strip());
        // An error is wrapped from the outside, so its end tells most. A line that was cut has lost that end.
        return whole.length() <= LENGTH_MAX || crash.message().contains("…")
                ? start(whole, LENGTH_MAX)
                : whole.substring(0, whole.lastIndexOf(' ', START_MAX) + 1) + "... "
                        + whole.substring(whole.length() - LENGTH_MAX + START_MAX)
                                .replaceFirst("^\\S* ", "");
    }

    /** Returns the crash's first frame in the store's own code; empty if it has none, as in older results. */
    public static String frame(Anomaly anomaly) {
        Crash crash = anomaly.crash();
        return crash == null ? "" : crash.frame();
    }

    /** Returns the file whose lost data has caused the crash; empty if none is known. */
    static String file(Anomaly anomaly) {
        Crash crash = anomaly.crash();
        return crash == null ? "" : crash.file();
    }

    /** Returns the message and the frame, which together tell one crash from another. */
    static String identity(Anomaly anomaly) {
        return message(anomaly) + (frame(anomaly).isEmpty() ? "" : " at " + frame(anomaly));
    }

    static String cutIdentity(Anomaly anomaly) {
        return normalized(NodeLogs.shortened(
                        Objects.requireNonNull(anomaly.crash()).message()))
                + (frame(anomaly).isEmpty() ? "" : " at " + frame(anomaly));
    }

    /** Returns what older baselines have after "crash: ", which is the line that this anomaly itself quotes. */
    public static String released(Anomaly anomaly) {
        NodeExcerpt excerpt = OlderAnomalies.typed(anomaly).excerpt();
        return excerpt == null ? "" : normalized(excerpt.quoted());
    }

    /** Returns "n1 failed in wal.Open: bad page 7" for a logged crash with a frame. */
    public static Optional<String> sentence(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.crash())
                .filter(crash -> !crash.frame().isEmpty()
                        && anomaly.calls().isEmpty()
                        && anomaly.nodes().size() == 1)
                .map(crash -> anomaly.nodes().get(0) + " failed in " + crash.frame() + ": " + words(crash.message()));
    }

    /** Returns the summary of an anomaly, with only the message of a structured entry that it would quote whole. */
    public static String summary(Anomaly anomaly) {
        Crash crash = anomaly.crash();
        boolean quotesJson = crash != null
                && anomaly.calls().isEmpty()
                && anomaly.nodes().size() == 1
                && crash.message().startsWith("{")
                && anomaly.summary().contains(" logged: {");
        return quotesJson ? anomaly.nodes().get(0) + " logged: " + words(crash.message()) : anomaly.summary();
    }

    private static String words(String line) {
        return field(line, "panic")
                .or(() -> field(line, "msg")
                        .map(words -> words
                                + field(line, "error")
                                        .map(error -> ": " + error)
                                        .orElse("")))
                .orElse(line);
    }

    private static String normalized(String line) {
        return start(plain(words(line)), LENGTH_MAX);
    }

    private static String plain(String words) {
        String message = NodeLogs.withoutNumbers(DIRECTORY.matcher(words).replaceAll(""));
        return WRAPPING.matcher(LINE_START.matcher(message).replaceFirst("")).replaceAll("");
    }

    private static String start(String message, int length) {
        return message.substring(0, Math.min(message.length(), length)).strip();
    }

    private static Optional<String> field(String json, String name) {
        return Pattern.compile("\"" + name + "\": ?\"([^\"]+)")
                .matcher(json)
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }
}
