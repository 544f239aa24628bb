package io.minos.checker.history.imported;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.minos.checker.history.Datum;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Events as JSON, in one array or one after the other: Jepsen's as elle-cli reads them, or the operations of a report of etcd's robustness tests. */
final class JsonHistory {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(BoundedText.DEPTH_MAX)
                    .build())
            .build();

    /** Takes each object of the file. */
    interface Events {
        void accept(long line, Datum event);
    }

    private final JsonParser json;
    private int values;

    private JsonHistory(JsonParser json) {
        this.json = json;
    }

    /** @param titles lines that were read already */
    static void read(Reader reader, BoundedText text, long titles, Pairs pairs, Events events) throws IOException {
        try (JsonParser json = JSON.createParser(reader)) {
            long begun = titles + 1;
            boolean inEvent = false;
            try {
                boolean array = json.nextToken() == JsonToken.START_ARRAY;
                if (array) json.nextToken();
                for (; json.currentToken() != null && json.currentToken() != JsonToken.END_ARRAY; json.nextToken()) {
                    begun = titles + json.currentTokenLocation().getLineNr();
                    inEvent = true;
                    events.accept(begun, new JsonHistory(json).datum());
                    inEvent = false;
                    text.eventEnded();
                }
                if (json.nextToken() != null) {
                    throw pairs.wrong(
                            titles + json.currentTokenLocation().getLineNr(),
                            "there is more after the end of the history");
                }
            } catch (StreamConstraintsException e) {
                throw pairs.wrong(
                        begun,
                        e.getOriginalMessage().equals(BoundedText.TOO_MANY_VALUES)
                                ? BoundedText.TOO_MANY_VALUES
                                : "this event is nested too deep, or a value in it is too long");
            } catch (JsonProcessingException e) {
                boolean unfinished = e.getOriginalMessage().startsWith("Unexpected end-of-input")
                        || isCutOffLiteral(e) && text.isCutOffIn(begun);
                if (!unfinished) {
                    throw pairs.wrong(
                            titles + e.getLocation().getLineNr(),
                            "this is broken JSON, at character "
                                    + e.getLocation().getColumnNr());
                }
                if (inEvent && !text.isCutOffIn(begun)) throw pairs.wrong(begun, "what begins here has no end");
                pairs.cutOff(inEvent ? "an event has no end" : "] is missing");
            }
        }
    }

    /** The parser takes the beginning of null, true, false or a fraction for a wrong one, even where the file ends. */
    private static boolean isCutOffLiteral(JsonProcessingException e) {
        return e.getOriginalMessage()
                .matches("(?s)Unrecognized token '(n|nu|nul|t|tr|tru|f|fa|fal|fals)'.*|.*in numeric value.*");
    }

    /** The value that the parser is at; after it, the parser is at its end. */
    private Datum datum() throws IOException {
        if (++values > BoundedText.VALUES_PER_EVENT_MAX) {
            throw new StreamConstraintsException(BoundedText.TOO_MANY_VALUES);
        }
        if (json.currentToken() == JsonToken.VALUE_NULL) return Datum.NIL;
        if (json.currentToken() == JsonToken.START_ARRAY) {
            List<Datum> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) items.add(datum());
            return new Datum.Items(items);
        }
        if (json.currentToken() != JsonToken.START_OBJECT) {
            return new Datum.Scalar(json.getText(), json.currentToken() == JsonToken.VALUE_STRING);
        }
        Map<String, Datum> fields = new TreeMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            fields.put(name, datum());
        }
        return new Datum.Fields(fields);
    }
}
