package io.minos.checker.history.imported;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.minos.checker.history.Datum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A recording for other tools: Jepsen's events, one a line. Of an operation with a key the value is the pair of both, as with Jepsen's
 * independent keys. Whole numbers are written as numbers, unless they were strings, and other values as texts.
 */
public final class Export {
    private static final Pattern BARE = Pattern.compile("-?(0|[1-9]\\d{0,17})|true|false");
    private static final Pattern KEYWORD = Pattern.compile("[A-Za-z][\\w?-]*");

    private record Event(long place, Recorded operation, String type, long nanos, Datum value) {}

    private final boolean edn;

    private Export(boolean edn) {
        this.edn = edn;
    }

    /** @param format {@link Format#EDN} or {@link Format#JSON} */
    public static void write(Recording recording, Format format, Appendable out) throws IOException {
        if (format != Format.EDN && format != Format.JSON) {
            throw new IllegalArgumentException("nothing is written as " + format);
        }
        List<Event> events = new ArrayList<>();
        for (Recorded operation : recording.operations()) {
            events.add(
                    new Event(operation.invoked(), operation, "invoke", operation.invokedNanos(), operation.asked()));
            events.add(new Event(
                    operation.returned(),
                    operation,
                    operation.outcome().name().toLowerCase(Locale.ROOT),
                    operation.returnedNanos(),
                    operation.answer()));
        }
        events.sort(Comparator.comparingLong(Event::place));
        Export export = new Export(format == Format.EDN);
        for (int i = 0; i < events.size(); i++) {
            out.append(export.event(i, events.get(i))).append('\n');
        }
    }

    private String event(int index, Event event) {
        Recorded operation = event.operation();
        Datum value = event.value();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("index", "" + index);
        fields.put("time", "" + event.nanos());
        fields.put("type", word(event.type()));
        fields.put("process", value(Datum.of(operation.process())));
        fields.put("f", word(operation.f()));
        fields.put(
                "value",
                operation.f().equals("txn")
                        ? transaction(value)
                        : value(operation.key() == null ? value : Datum.of(Datum.of(operation.key()), value)));
        if (operation.node() != null) fields.put("node", text(operation.node()));
        Map<String, Datum> annotations = operation.annotations().fieldsOrNone();
        if (operation.finalPhase() && !annotations.containsKey("seek-to-beginning?")) fields.put("final?", "true");
        annotations.forEach((name, annotation) -> fields.put(name, value(annotation)));
        if (!operation.error().equals(Datum.NIL) && !event.type().equals("invoke")) {
            fields.put("error", value(operation.error()));
        }
        return fields.entrySet().stream()
                .map(field -> word(field.getKey()) + (edn ? " " : ":") + field.getValue())
                .collect(Collectors.joining(edn ? ", " : ",", "{", "}"));
    }

    /** Its parts begin with what they do, which is a keyword. */
    private String transaction(Datum value) {
        if (!(value instanceof Datum.Items parts)) return value(value);
        return list(parts.items().stream()
                .map(part -> part instanceof Datum.Items items && !items.items().isEmpty()
                        ? list(List.of(
                                word(items.items().get(0).toString()),
                                items.items().stream()
                                        .skip(1)
                                        .map(this::value)
                                        .collect(Collectors.joining(edn ? " " : ","))))
                        : value(part))
                .toList());
    }

    private String value(Datum value) {
        if (value instanceof Datum.Items items) {
            return list(items.items().stream().map(this::value).toList());
        }
        if (value instanceof Datum.Fields fields) {
            return fields.fields().entrySet().stream()
                    .map(field -> (edn ? value(Datum.of(field.getKey())) + " " : text(field.getKey()) + ":")
                            + value(field.getValue()))
                    .collect(Collectors.joining(edn ? ", " : ",", "{", "}"));
        }
        if (value instanceof Datum.Nil) return edn ? "nil" : "null";
        boolean quoted = value instanceof Datum.Scalar scalar && scalar.quoted();
        return !quoted && BARE.matcher(value.toString()).matches() ? value.toString() : text(value.toString());
    }

    private String list(List<String> items) {
        return "[" + String.join(edn ? " " : ",", items) + "]";
    }

    /** One that the format itself or the tools know. */
    private String word(String word) {
        return edn && KEYWORD.matcher(word).matches() ? ":" + word : text(word);
    }

    private static String text(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
