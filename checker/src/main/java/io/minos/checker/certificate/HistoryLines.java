package io.minos.checker.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistorySource;
import io.minos.checker.history.SavedText;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.ParsedHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Locale;
import java.util.function.Function;

/** Gives the verifier the lines of a history: those of its file, and only without a file those that it would have. */
public final class HistoryLines {
    private HistoryLines() {}

    public static ParsedHistory parse(History history) {
        Path file = history.derived(HistorySource.class, none -> new HistorySource(null))
                .file();
        if (file == null) return parse(history, HistoryLines::line);
        try (JsonLines lines = new JsonLines(SavedText.open(file), "the history")) {
            // The file may go on with a line that was cut off, and the caller may have restated the guarantees.
            return parse(history, event -> {
                JsonNode read = lines.next();
                return event.f().equals(F.RUN) && event.process().equals(Event.RUNNER) ? line(event) : read;
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ParsedHistory parse(History history, Function<Event, JsonNode> lineOf) {
        Iterator<Event> events = history.events().iterator();
        return HistoryParser.parse(new Iterator<>() {
            @Override
            public boolean hasNext() {
                return events.hasNext();
            }

            @Override
            public JsonNode next() {
                return lineOf.apply(events.next());
            }
        });
    }

    /** Returns the line that a file would have for an event. */
    public static ObjectNode line(Event event) {
        ObjectNode line = JsonNodeFactory.instance
                .objectNode()
                .put("index", event.index())
                .put("time", event.timeNanos())
                .put("process", event.process())
                .put("type", event.type().name().toLowerCase(Locale.ROOT))
                .put("f", event.f())
                .put("error", event.error());
        line.set("value", event.value());
        Event.Facts facts = event.facts();
        if (facts != null) {
            line.putObject("facts").put("revision", facts.revision()).put("replica", facts.replica());
        }
        return line;
    }
}
