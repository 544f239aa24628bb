package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses one line of a history. The value of a client's operation becomes an {@link Action} at once, without a tree in
 * between: most lines are of that kind. Any other value is kept as a tree, which {@link Values} types later, when the
 * invocation and the completion are both known. For one thread.
 */
final class LineParser {
    /** A tree takes many times the memory of its text. */
    private static final int TREE_TOKENS_MAX = 2_000_000;
    private static final JsonFactory TREES = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(TREE_TOKENS_MAX).build()).build();
    /** Measured and rounded up: an event with its action and its half of an operation; and one token of a tree. */
    private static final int EVENT_BYTES = 400;
    private static final int TREE_TOKEN_BYTES = 40;

    private final RecentValues recent = new RecentValues();
    private final ActionParser actions = new ActionParser(recent);
    private long heapBytes;

    /** @throws MalformedEvent if the line is no event */
    Event parse(byte[] buffer, int from, int length) throws IOException {
        try (JsonParser json = HistoryFormat.MAPPER.getFactory().createParser(buffer, from, length)) {
            Event event = event(json, true);
            if (event != null) {
                // A response mostly shows keys that were shown before, and those are kept once.
                heapBytes += Math.max(EVENT_BYTES, event.type() == Event.Type.OK ? 0 : length);
                return event;
            }
        } catch (IOException e) {
            // The second attempt finds the same error, or a value that is complete only with its invocation.
        }
        try (JsonParser json = TREES.createParser(buffer, from, length)) {
            Event event = event(json, false);
            heapBytes += length + json.currentTokenCount() * TREE_TOKEN_BYTES;
            return event;
        } catch (JsonProcessingException e) {
            throw new MalformedEvent(isUtf8(buffer, from, length) ? why(e) : "it is neither UTF-8 nor UTF-16");
        }
    }

    /** Returns an estimate of the heap that all events parsed so far take, if they are kept. */
    long heapBytes() {
        return heapBytes;
    }

    /** @return null if {@code typed} and the value is not an action in its usual form */
    private @Nullable Event event(JsonParser json, boolean typed) throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT) throw new MalformedEvent("it is not a JSON object");
        Long index = null;
        Long time = null;
        String process = null;
        String node = null;
        Event.Type type = null;
        String f = null;
        Value said = null;
        String error = null;
        String errorText = null;
        Event.Facts facts = null;
        Long arrived = null;
        Integer attempt = null;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            if (json.nextToken() == JsonToken.VALUE_NULL) continue;
            switch (field) {
                case "index" -> index = FieldTypes.integer(json, field);
                case "time" -> time = FieldTypes.integer(json, field);
                case "process" -> process = recent.string(json, field);
                case "node" -> node = recent.string(json, field);
                case "type" -> type = type(json);
                case "f" -> f = recent.shared(name(json));
                case "value" -> {
                    said = typed ? action(json, type, f) : new Value.Json(HistoryFormat.MAPPER.<JsonNode>readTree(json));
                    if (said == null) return null;
                }
                case "error" -> error = recent.string(json, field);
                case "errorText" -> errorText = recent.string(json, field);
                case "facts" -> facts = facts(json);
                case "arrived" -> arrived = FieldTypes.integer(json, field);
                case "attempt" -> attempt = attempt(json);
                default -> json.skipChildren();
            }
        }
        if (json.nextToken() != null) throw new MalformedEvent("more follows the event on the same line");
        if (said instanceof Value.Json tree && f != null) said = actions.custom(tree.node(), f, type == Event.Type.OK);
        Event event = new Event(required(index, "index"), required(time, "time"), required(process, "process"), node,
                required(type, "type"), required(f, "f"), said, error, facts, errorText, arrived, attempt);
        if (process.equals(Event.NEMESIS) || process.equals(Event.RUNNER)) NoteFields.check(f, event.value());
        return event;
    }

    private @Nullable Value action(JsonParser json, Event.@Nullable Type type, @Nullable String f) throws IOException {
        boolean possible = type != null && f != null && json.currentToken() == JsonToken.START_OBJECT;
        if (!possible) return null;
        return f.equals(F.WATCH_RESPONSE) ? actions.message(json) : actions.parse(json, f, type == Event.Type.OK);
    }

    private static <T> T required(@Nullable T value, String field) throws MalformedEvent {
        if (value == null) throw MalformedEvent.missing(field);
        return value;
    }

    private static String name(JsonParser json) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING || json.getTextLength() == 0) {
            throw FieldTypes.mismatch(json, "f", "the name of an operation");
        }
        return json.getText();
    }

    private static int attempt(JsonParser json) throws IOException {
        long attempt = FieldTypes.integer(json, "attempt");
        if (attempt < 1 || attempt > Integer.MAX_VALUE) throw FieldTypes.mismatch(json, "attempt", "a count from 1");
        return (int) attempt;
    }

    private static Event.Type type(JsonParser json) throws IOException {
        return switch (json.getText()) {
            case "invoke" -> Event.Type.INVOKE;
            case "ok" -> Event.Type.OK;
            case "fail" -> Event.Type.FAIL;
            case "info" -> Event.Type.INFO;
            default -> throw FieldTypes.mismatch(json, "type", "invoke, ok, fail or info");
        };
    }

    private Event.Facts facts(JsonParser json) throws IOException {
        FieldTypes.requireObject(json, "facts");
        long revision = 0;
        long raftTerm = 0;
        String memberId = null;
        boolean replica = false;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "revision" -> revision = FieldTypes.integerOrZero(json, field);
                case "replica" -> replica = FieldTypes.bool(json, field);
                case "raftTerm" -> raftTerm = FieldTypes.integerOrZero(json, field);
                case "memberId" -> memberId = recent.stringOrNull(json, field);
                default -> json.skipChildren();
            }
        }
        return recent.facts(revision, raftTerm, memberId, replica);
    }

    private static String why(JsonProcessingException e) {
        if (e instanceof StreamConstraintsException) {
            return String.format(Locale.ROOT, "it exceeds a limit: %,d JSON tokens, %,d levels of nesting, %,d characters"
                    + " in a string or %,d in a number", TREE_TOKENS_MAX, StreamReadConstraints.DEFAULT_MAX_DEPTH,
                    StreamReadConstraints.DEFAULT_MAX_STRING_LEN, StreamReadConstraints.DEFAULT_MAX_NUM_LEN);
        }
        return "it is not valid JSON" + (e.getLocation() == null ? "" : " at column " + e.getLocation().getColumnNr());
    }

    private static boolean isUtf8(byte[] buffer, int from, int length) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.wrap(buffer, from, length);
        CharBuffer scratch = CharBuffer.allocate(1 << 12);
        CoderResult result;
        do {
            result = decoder.decode(bytes, scratch.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    /**
     * Returns whether the line is the beginning of a JSON object, with nothing wrong in it except that it ends early.
     * Zero bytes at its end are ignored: a file system leaves them behind a write that a power cut interrupted.
     */
    static boolean isCutOff(byte[] buffer, int from, int length) {
        int end = from + length;
        while (end > from && buffer[end - 1] == 0) end--;
        try (JsonParser json = HistoryFormat.MAPPER.getFactory().createNonBlockingByteArrayParser()) {
            ((ByteArrayFeeder) json.getNonBlockingInputFeeder()).feedInput(buffer, from, end);
            if (json.nextToken() != JsonToken.START_OBJECT) return false;
            while (json.nextToken() != JsonToken.NOT_AVAILABLE) {
                if (json.getParsingContext().inRoot()) return false;
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
