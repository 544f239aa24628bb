package io.minos.scenarios.logs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.OlderProfiles;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The line of a node's log that tells best why it does not serve, for a person: the last that is grave, else the last that
 * complains of something, else the last at all. What goes round them (usage, stack traces) says less.
 */
public final class LastError {
    private static final int LINES_MAX = 200;
    /** Every node complains of something now and then: further back it is no reason. */
    private static final int COMPLAINTS_MAX = 10;

    private static final int CHARS_MAX = 400;
    private static final JsonMapper JSON = new JsonMapper();
    /** etcd's older logger: {@code 2026-01-31 12:00:00.000000 C | etcdmain: …}. */
    private static final Pattern TEXT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d+ ([A-Z]) \\| (.*)");

    private static final Pattern GRAVE =
            Pattern.compile("^(panic|fatal error|minos node): |\\b(ERROR|FATAL)\\b|^Exception in thread |^Caused by: "
                    + "|^(\\w+\\.)*[\\w$]*(Exception|[\\w.]Error)(: |$)|^thread .* panicked at ");
    private static final Pattern COMPLAINT = Pattern.compile(
            "(?i)\\b(error|exception|fatal|cannot|can't|couldn't|could not|unable|failed|denied|refus\\w*|bad|corrupt\\w*|invalid|unknown|unsupported|no such|not (found|defined|permitted))\\b");
    private static final Pattern FRAME = Pattern.compile("^\\s|^goroutine \\d|^$");

    private enum Weight {
        TELLS,
        COMPLAINS,
        GRAVE
    }

    private record Said(Weight weight, String text) {}

    private LastError() {}

    /** On one line; says so when the log is empty or cannot be read. */
    public static String of(Path log) {
        return of(log, 0);
    }

    /** As {@link #of(Path)}, for a process that began to write when the log had this many bytes. */
    public static String of(Path log, long fromByte) {
        return of(log, fromByte, line -> OlderProfiles.of("").logs().is(LineKind.EXIT_NOTICE, line));
    }

    /** @param isExitNotice whether a line only says that the process exits because of an earlier error */
    public static String of(Path log, long fromByte, Predicate<String> isExitNotice) {
        Deque<String> tail = new ArrayDeque<>();
        try (Stream<String> lines = LogLines.of(log, fromByte)) {
            lines.forEach(line -> {
                tail.addLast(line);
                if (tail.size() > LINES_MAX) {
                    tail.removeFirst();
                }
            });
        } catch (UncheckedIOException e) {
            return "nothing readable (" + e.getCause() + ")";
        }
        List<Said> said = new ArrayList<>(tail.stream()
                .filter(line -> !FRAME.matcher(line).find() && !isExitNotice.test(line))
                .map(LastError::weigh)
                .toList());
        Collections.reverse(said);
        return first(
                said,
                Weight.GRAVE,
                first(
                        said.subList(0, Math.min(said.size(), COMPLAINTS_MAX)),
                        Weight.COMPLAINS,
                        first(said, Weight.TELLS, "nothing")));
    }

    private static String first(List<Said> said, Weight least, String otherwise) {
        return said.stream()
                .filter(one -> one.weight().compareTo(least) >= 0)
                .findFirst()
                .map(one -> shown(one.text()))
                .orElse(otherwise);
    }

    private static Said weigh(String line) {
        if (line.startsWith("{")) {
            try {
                return weigh(JSON.readTree(line), line);
            } catch (JsonProcessingException e) {
                // not JSON, or cut off
            }
        }
        Matcher text = TEXT.matcher(line);
        if (text.matches()) {
            return new Said(weight(text.group(1)), text.group(2));
        }
        return new Said(
                GRAVE.matcher(line).find()
                        ? Weight.GRAVE
                        : COMPLAINT.matcher(line).find() ? Weight.COMPLAINS : Weight.TELLS,
                line);
    }

    /** etcd's newer logger: {@code {"level":"fatal","msg":"discovery failed","error":"…",…}}. */
    private static Said weigh(JsonNode entry, String line) {
        String message = entry.path("msg").asText();
        String error = entry.path("error").asText();
        return new Said(
                weight(entry.path("level").asText()),
                message.isEmpty() ? line : error.isEmpty() ? message : message + ": " + error);
    }

    private static Weight weight(String level) {
        return switch (level) {
            case "C", "E", "error", "dpanic", "panic", "fatal" -> Weight.GRAVE;
            case "W", "warn" -> Weight.COMPLAINS;
            default -> Weight.TELLS;
        };
    }

    /** A terminal obeys control characters. */
    private static String shown(String text) {
        String plain = text.codePoints()
                .limit(CHARS_MAX)
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .strip();
        return text.codePointCount(0, text.length()) > CHARS_MAX ? plain + "…" : plain;
    }
}
