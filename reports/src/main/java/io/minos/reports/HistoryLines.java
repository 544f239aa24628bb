package io.minos.reports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Impossible;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Of a history that is read, the lines that show anomalies. */
final class HistoryLines {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** A value of megabytes is in the history. */
    private static final int LINE_MAX = 2_000;

    private final Set<Long> wanted = new HashSet<>();
    private final Map<Long, Event> found = new HashMap<>();
    private final List<Event> stackDumps = new ArrayList<>();

    HistoryLines(List<Exhibit> exhibits) {
        exhibits.forEach(exhibit ->
                exhibit.anomaly().calls().forEach(call -> wanted.addAll(indices(exhibit.anomaly(), call))));
    }

    /** An operation's invocation, its completion, and what else shows the anomaly. */
    private static List<Long> indices(Anomaly anomaly, Call call) {
        List<Long> indices = new ArrayList<>(List.of(call.index()));
        if (anomaly.impossible() != null
                && anomaly.impossible().operation() == call.index()
                && anomaly.impossible().line() != null) {
            indices.add(anomaly.impossible().line());
        }
        if (call.completed() != null) {
            indices.add(call.completed());
        }
        return indices;
    }

    List<Event> stackDumps() {
        return stackDumps;
    }

    void event(Event event) {
        if (event.f().equals(LivenessNotes.STACK_DUMP)
                && event.process().equals(Event.RUNNER)
                && event.value() != null) {
            stackDumps.add(event);
        }
        if (wanted.contains(event.index())) {
            found.put(event.index(), event);
        }
    }

    /** When a response in the middle of an operation, a watch, showed what cannot be; empty: none did, or the history does not hold it. */
    Optional<Long> seenNanos(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.impossible())
                .map(Impossible::line)
                .map(found::get)
                .map(Event::timeNanos);
    }

    /** As the history has them. */
    List<String> of(Anomaly anomaly, Call call) {
        return indices(anomaly, call).stream()
                .map(found::get)
                .filter(Objects::nonNull)
                .map(HistoryLines::line)
                .toList();
    }

    /** A violation may be about any field at any depth, so the message is laid out whole, and each part once. */
    private static String apiMessage(Event event, JsonNode call) {
        String index = "#" + event.index();
        return switch (event.type()) {
            case INVOKE ->
                index + " " + call.path("rpc").asText() + " request: " + IndentedJson.of(call.path("request"));
            case OK ->
                index + " response" + (event.facts() == null ? "" : " with header " + JSON.valueToTree(event.facts()))
                        + ": " + IndentedJson.of(call.path("response"));
            case FAIL, INFO ->
                index + " error: " + event.error() + (event.errorText() == null ? "" : ": " + event.errorText());
        };
    }

    private static String line(Event event) {
        JsonNode call = ApiCall.NAMES.contains(event.f()) ? event.value() : null;
        if (call != null) {
            return apiMessage(event, call);
        }
        try {
            String line = JSON.writeValueAsString(event);
            return line.length() <= LINE_MAX
                    ? line
                    : line.substring(0, LINE_MAX) + "… (" + line.length() + " characters)";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
