package io.minos.scenarios.logs.assertion;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.assertion.AssertionNote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Records the lines that Antithesis's SDKs write in one history, without repetitions. It is not thread-safe. */
final class SdkLines {
    static final String ASSERT = "antithesis_assert";
    static final int FAILURES_EACH_MAX = 5;

    private static final int DISTINCT_MAX = 20_000;
    private static final int PROBLEMS_MAX = 20;
    private static final int TEXT_LENGTH_MAX = 500;
    private static final int DETAILS_LENGTH_MAX = 16_000;
    private static final int QUOTED_LENGTH_MAX = 80;

    /** Python writes NaN and Infinity. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private final Recorder recorder;
    private final Map<List<?>, Integer> recorded = new HashMap<>();
    private final Set<List<String>> problems = new HashSet<>();

    SdkLines(Recorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Takes a line. One that is not {@code whole} may be unreadable, as when its writer was killed.
     *
     * @param announced is told if the line names the SDK that writes
     */
    void accept(String source, String line, boolean whole, Consumer<JsonNode> announced) {
        // Rust and Python write the line break separately, so two threads can share a line.
        try (MappingIterator<JsonNode> values = JSON.readerFor(JsonNode.class).readValues(line)) {
            while (values.hasNextValue()) {
                JsonNode value = values.nextValue();
                Optional.ofNullable(value.get("antithesis_sdk")).ifPresent(announced);
                JsonNode assertion = value.path(ASSERT);
                if (!assertion.isMissingNode()) {
                    record(note(source, assertion));
                }
            }
        } catch (IOException e) {
            if (whole) {
                problem(source, "wrote a line that is not in the SDK's format: " + cut(line, QUOTED_LENGTH_MAX));
            }
        }
    }

    private static AssertionNote note(String source, JsonNode assertion) throws IOException {
        if (!assertion.path("message").isTextual()
                || !Stream.of("hit", "must_hit", "condition")
                        .allMatch(name -> assertion.path(name).isBoolean())) {
            throw new IOException("a field is missing");
        }
        boolean mustHit = assertion.get("must_hit").asBoolean();
        String type = switch (assertion.path("assert_type").asText().toLowerCase(Locale.ROOT)) {
            case "always" -> mustHit ? "always" : "alwaysOrUnreachable";
            case "sometimes" -> "sometimes";
            case "reachability" -> mustHit ? "reachable" : "unreachable";
            default -> throw new IOException("the assert_type is unknown");
        };
        String details = assertion.path("details").toString();
        return new AssertionNote(
                source,
                type,
                cut(assertion.get("message").asText(), TEXT_LENGTH_MAX),
                assertion.get("hit").asBoolean(),
                assertion.get("condition").asBoolean(),
                cut(location(assertion.path("location")), TEXT_LENGTH_MAX),
                List.of("null", "{}").contains(details) ? "" : cut(details, DETAILS_LENGTH_MAX));
    }

    private static String location(JsonNode location) {
        int line = location.path("begin_line").asInt();
        String function = location.path("function").asText("");
        return (location.path("file").asText("")
                        + (line > 0 ? ":" + line : "")
                        + (function.isEmpty() ? "" : " (" + function + ")"))
                .strip();
    }

    private static String cut(String text, int lengthMax) {
        return text.codePointCount(0, text.length()) <= lengthMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, lengthMax)) + "…";
    }

    private void record(AssertionNote note) {
        // The check of test commands must see theirs, even if a node has made the same assertion.
        List<?> key =
                List.of(Path.of(note.source()).getName(0), note.type(), note.message(), note.hit(), note.condition());
        int count = recorded.getOrDefault(key, 0);
        if (count == 0 && recorded.size() >= DISTINCT_MAX) {
            problem(note.source(), "exceeded the limit of " + DISTINCT_MAX + " different assertions and outcomes");
        } else if (count < (note.failed() ? FAILURES_EACH_MAX : 1)) {
            recorded.put(key, count + 1);
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.ASSERTION, note.json(), null, null);
        }
    }

    /** Records that assertions may have been missed. The problem is a predicate whose subject is the program. */
    void problem(String source, String problem) {
        if (problems.size() < PROBLEMS_MAX && problems.add(List.of(source, problem))) {
            recorder.record(
                    Event.RUNNER,
                    null,
                    Event.Type.INFO,
                    F.ASSERTIONS_UNREAD,
                    JSON.createObjectNode().put("source", source).put("problem", problem),
                    null,
                    null);
        }
    }
}
