package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.BufferedWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes events as the lines that {@link LineParser} reads. The text is what Jackson makes of an {@link Event}, but no
 * tree is built, because clients wait while an event is written. For one thread.
 */
final class LineWriter {
    private final MaskingGenerator json;

    /** @param out is neither flushed nor closed by this writer */
    LineWriter(BufferedWriter out) throws IOException {
        json = new MaskingGenerator(HistoryFormat.MAPPER
                .createGenerator(out)
                .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                .setRootValueSeparator(null));
    }

    void write(Event event) throws IOException {
        json.begin(event.process().equals(Event.RUNNER) || event.process().equals(Event.NEMESIS));
        json.writeStartObject();
        json.writeNumberField("index", event.index());
        json.writeNumberField("time", event.timeNanos());
        text("process", event.process());
        text("node", event.node());
        text(
                "type",
                switch (event.type()) {
                    case INVOKE -> "invoke";
                    case OK -> "ok";
                    case FAIL -> "fail";
                    case INFO -> "info";
                });
        text("f", event.f());
        Value value = event.said();
        if (value != null) {
            json.writeFieldName("value");
            ValueJson.write(json, event.f(), value);
        }
        text("error", event.error());
        text("errorText", event.errorText());
        facts(event.facts());
        if (event.arrivedNanos() != null) json.writeNumberField("arrived", event.arrivedNanos());
        if (event.attempt() != null) json.writeNumberField("attempt", event.attempt());
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
    }

    private void facts(Event.@Nullable Facts facts) throws IOException {
        if (facts == null) return;
        json.writeObjectFieldStart("facts");
        json.writeNumberField("revision", facts.revision());
        json.writeNumberField("raftTerm", facts.raftTerm());
        text("memberId", facts.memberId());
        if (facts.replica()) json.writeBooleanField("replica", true);
        json.writeEndObject();
    }

    private void text(String name, @Nullable String text) throws IOException {
        if (text != null) json.writeStringField(name, text);
    }
}
