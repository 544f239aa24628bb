package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the maps, vectors and sets that an object holds into texts, which the models compare like any other value. If
 * no request writes such a value, a response that has one stays as it is, and is malformed.
 */
final class CompoundValues {
    private static final Pattern BARE = Pattern.compile("(?!nil$)[^\\s,\"\\[\\]{}]+");

    private final String model;
    private boolean found;

    private CompoundValues(String model) {
        this.model = model;
    }

    /** Returns whether a write and a read of the model each have one value, which may look like a key with a value. */
    static boolean mayBePairs(String model) {
        return List.of("register", "cas-register", "fifo-queue", "unordered-queue")
                .contains(model);
    }

    static Recording asTexts(Recording recording, String model) {
        CompoundValues values = new CompoundValues(model);
        for (Recorded operation : recording.operations()) {
            if (Accesses.needsArgument(operation)) values.inValue(operation.f(), operation.argument());
        }
        return !values.found
                ? recording
                : recording.with(recording.each(operation -> operation.about(
                        operation.key(),
                        values.inValue(operation.f(), operation.asked()),
                        values.inValue(operation.f(), operation.answered()))));
    }

    /** Knows where the operations of each model have the object's values. */
    private Datum inValue(String f, Datum value) {
        return switch (model) {
            case "register", "cas-register" -> ofRegister(f, value);
            case "versioned-register" -> at(value, 1, held -> ofRegister(f, held));
            case "fifo-queue", "unordered-queue" -> text(value);
            case "set" -> f.equals("read") ? each(value, this::text) : text(value);
            case "multi-register", "rw-register" -> each(value, micro -> at(at(micro, 1, this::text), 2, this::text));
            case "list-append" ->
                each(
                        value,
                        micro -> at(
                                at(micro, 1, this::text),
                                2,
                                held -> Accesses.isMicroRead(micro.itemsOrNone())
                                        ? each(held, this::text)
                                        : text(held)));
            default -> value;
        };
    }

    private Datum ofRegister(String f, Datum value) {
        return f.equals("cas") ? each(value, this::text) : text(value);
    }

    private static Datum each(Datum value, UnaryOperator<Datum> change) {
        if (!(value instanceof Datum.Items parts)) return value;
        return new Datum.Items(parts.items().stream().map(change).toList());
    }

    private static Datum at(Datum value, int position, UnaryOperator<Datum> change) {
        if (!(value instanceof Datum.Items parts) || parts.items().size() <= position) return value;
        List<Datum> changed = new ArrayList<>(parts.items());
        changed.set(position, change.apply(changed.get(position)));
        return new Datum.Items(changed);
    }

    private Datum text(Datum value) {
        if (!(value instanceof Datum.Items || value instanceof Datum.Fields)) return value;
        found = true;
        return Datum.of(edn(value));
    }

    /** Quotes the texts that could be taken for several values, so that different values stay different. */
    private static String edn(Datum value) {
        if (value instanceof Datum.Items parts) {
            return parts.items().stream().map(CompoundValues::edn).collect(Collectors.joining(" ", "[", "]"));
        }
        if (value instanceof Datum.Fields map) {
            return map.fields().entrySet().stream()
                    .map(field -> edn(Datum.of(field.getKey())) + " " + edn(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        String text = value.toString();
        return value.equals(Datum.NIL) || BARE.matcher(text).matches()
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
