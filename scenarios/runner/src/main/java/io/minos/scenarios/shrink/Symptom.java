package io.minos.scenarios.shrink;

import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Exhibit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What shrinking preserves in place of a finding, if asked to. All panics share a fingerprint, and so do all crash
 * loops, so a crash is also identified by what the node logged.
 *
 * @param message without numbers, directories and the timestamp, which differ between runs; empty if the violation quotes no log
 */
public record Symptom(Fingerprint fingerprint, String message) {
    private static final String LOGGED = " logged: ";
    private static final Pattern JSON_MESSAGE = Pattern.compile("\"msg\":\"([^\"]*)");
    private static final Pattern DIRECTORY = Pattern.compile("(?<![\\w.])\\.{0,2}/[^\\s\"']*/");
    /** The timestamp and the process at the start of a line, once their numbers are gone. Redis has its role there. */
    private static final Pattern LINE_START = Pattern.compile(
            "^(?:(?:[^\\s#]{0,2}#\\S*+|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) ++){2,8}(?=\\S)");
    /** A summary is cut at a fixed length, which keeps less of a message whose numbers are longer. */
    private static final int MESSAGE_LENGTH_MAX = 120;

    public static Symptom of(Fingerprint fingerprint, String summary) {
        int logged = summary.indexOf(LOGGED);
        if (logged < 0 || !List.of(NodeLogs.NAME, RecoveryCheck.NAME).contains(fingerprint.promise())) {
            return new Symptom(fingerprint, "");
        }
        String line = summary.substring(logged + LOGGED.length());
        Matcher json = JSON_MESSAGE.matcher(line);
        String message = NodeLogs.withoutNumbers(
                DIRECTORY.matcher(json.find() ? json.group(1) : line).replaceAll(""));
        message = LINE_START.matcher(message).replaceFirst("");
        return new Symptom(fingerprint, message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)));
    }

    /** Returns an anomaly for each symptom with the exhibit's fingerprint. Those that look like no known bug come first. */
    public static List<Anomaly> examples(Exhibit exhibit) {
        Anomaly smallest = exhibit.anomaly();
        // Anomalies of one kind can have other fingerprints if they are about requests.
        Stream<Anomaly> others = exhibit.check().anomalies().stream()
                .filter(other -> other.kind().equals(smallest.kind())
                        && (smallest.calls().isEmpty()
                                || !of(exhibit.fingerprint(), other.summary())
                                        .message()
                                        .isEmpty()));
        Map<Symptom, Anomaly> examples = new LinkedHashMap<>();
        Stream.concat(Stream.of(smallest), others)
                .sorted(Comparator.comparing(each -> each.looksLike() != null))
                .forEach(each -> examples.putIfAbsent(of(exhibit.fingerprint(), each.summary()), each));
        return List.copyOf(examples.values());
    }

    /** Returns whether the fingerprint is that of stack traces, which mostly belong to a crash with another one. */
    public static boolean isStackTrace(Fingerprint fingerprint) {
        return fingerprint.promise().equals(NodeLogs.NAME) && fingerprint.what().equals(NodeLogs.STACK_TRACE);
    }

    /** Returns an anomaly of the run that has this fingerprint and contains this message, with or without its numbers. */
    public Optional<Anomaly> exampleIn(Judgement judgement) {
        return Exhibit.of(judgement).stream()
                .filter(exhibit -> exhibit.fingerprint().equals(fingerprint))
                .flatMap(exhibit -> examples(exhibit).stream())
                .filter(this::isShownBy)
                .findFirst();
    }

    /** Returns whether this line of a log has the message. A summary ends the line that it quotes with a period. */
    boolean isLoggedIn(String line) {
        return !message.isEmpty()
                && of(fingerprint, LOGGED + line + ".").message().startsWith(message);
    }

    private boolean isShownBy(Anomaly anomaly) {
        String logged = of(fingerprint, anomaly.summary()).message();
        return logged.contains(message)
                || !logged.isEmpty() && anomaly.summary().contains(message);
    }

    @Override
    public String toString() {
        return message.isEmpty() ? fingerprint.toString() : fingerprint + " " + message;
    }
}
