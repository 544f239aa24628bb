package io.minos.checker.judge;

import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.etcd.EtcdReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Keeps {@code "3"} apart from {@code 3} in other tools' files, and {@code "a"} from {@code :a}. The models compare
 * texts, so a string gets its quotes back if the file also has its text without them, both as keys or both as values.
 * The names of a map's fields stay texts, because JSON has to quote them.
 */
public final class QuotedScalars {
    private enum Role {
        OBJECT,
        KEY,
        VALUE,
        /** The model reads it as a number, a name or a text, with or without quotes. */
        PARSED
    }

    private record Spelling(Role role, String text) {}

    private static final Set<String> TRANSACTIONS = Set.of("multi-register", "rw-register", "list-append", "long-fork");
    private static final Set<String> PARSING = Set.of("counter", "pn-counter", "bank", "kv");
    /** Their values are names, or follow protobuf's JSON, which quotes numbers. */
    private static final Set<String> UNTYPED =
            Set.of(EtcdReport.MODEL, "sequential", "fenced-mutex", "reentrant-fenced-mutex");

    private final Recording recording;
    private final String model;
    private final List<Spelling> ambiguous = new ArrayList<>();
    private final boolean hasObjects;
    private Optional<String> parsed = Optional.empty();

    /** @param hasObjects whether each value is a pair that begins with the key of its object */
    public QuotedScalars(Recording recording, String model, BooleanSupplier hasObjects) {
        this.recording = recording;
        this.model = model;
        boolean hasQuotes =
                recording.operations().stream().anyMatch(one -> hasQuotes(one.asked()) || hasQuotes(one.answered()));
        this.hasObjects = hasQuotes && hasObjects.getAsBoolean();
        if (hasQuotes) findAmbiguous();
    }

    private static boolean hasQuotes(Datum value) {
        if (value instanceof Datum.Scalar scalar) return scalar.quoted();
        for (Datum part : value instanceof Datum.Items list
                ? list.items()
                : value.fieldsOrNone().values()) {
            if (hasQuotes(part)) return true;
        }
        return false;
    }

    private void findAmbiguous() {
        Set<Spelling> quoted = new HashSet<>();
        visit((role, scalar) -> {
            if (scalar.quoted()) quoted.add(new Spelling(role, scalar.text()));
            if (scalar.quoted()
                    && role == Role.PARSED
                    && parsed.isEmpty()
                    && scalar.text().matches("-?\\d{1,18}")) {
                parsed = Optional.of(scalar.text());
            }
            return scalar;
        });
        if (quoted.isEmpty()) return;
        boolean[] hasBareParsed = {false};
        visit((role, scalar) -> {
            var spelling = new Spelling(role, scalar.text());
            if (!scalar.quoted() && role == Role.PARSED) {
                hasBareParsed[0] |= scalar.text().matches("-?\\d+");
            } else if (!scalar.quoted() && quoted.remove(spelling)) {
                ambiguous.add(spelling);
            }
            return scalar;
        });
        if (!hasBareParsed[0]) parsed = Optional.empty();
    }

    /** Returns the first text that the file has both with quotes and without. */
    public Optional<String> example() {
        return ambiguous.stream().findFirst().map(Spelling::text);
    }

    /** Returns the operations with such texts kept apart, and with a remark if the model cannot keep them apart. */
    public Recording apart() {
        Set<Spelling> both = Set.copyOf(ambiguous);
        BiFunction<Role, Datum.Scalar, Datum> quote =
                (role, scalar) -> scalar.quoted() && both.contains(new Spelling(role, scalar.text()))
                        ? Datum.of('"' + scalar.text() + '"')
                        : scalar;
        Recording apart = both.isEmpty()
                ? recording
                : recording.with(recording.each(one -> changed(one, value -> inObject(value, quote))));
        return parsed.map(text -> apart.withRemark("it has numbers with quotes and without, and the model " + model
                        + " takes \"" + text + "\" for " + text))
                .orElse(apart);
    }

    /** Returns the operations as if the file had no quotes. */
    public static Recording equated(Recording recording) {
        return recording.with(recording.each(one ->
                changed(one, value -> scalars(value, Role.VALUE, (role, scalar) -> Datum.of(scalar.text())))));
    }

    private static Recorded changed(Recorded one, UnaryOperator<Datum> change) {
        return new Recorded(
                one.index(),
                one.line(),
                one.process(),
                one.f(),
                one.key(),
                change.apply(one.asked()),
                change.apply(one.answered()),
                one.outcome(),
                one.error(),
                one.invoked(),
                one.returned(),
                one.invokedNanos(),
                one.returnedNanos(),
                one.node(),
                one.finalPhase(),
                one.malformed(),
                one.annotations());
    }

    /** A completion that is not ok may have an error in place of its value. */
    private void visit(BiFunction<Role, Datum.Scalar, Datum> visitor) {
        for (Recorded one : recording.operations()) {
            inObject(one.asked(), visitor);
            if (one.ok() || one.answered() instanceof Datum.Items) inObject(one.answered(), visitor);
        }
    }

    private Datum inObject(Datum value, BiFunction<Role, Datum.Scalar, Datum> change) {
        if (!hasObjects || !(value instanceof Datum.Items)) return inModel(value, change);
        return items(value, (place, item) -> place == 0 ? scalars(item, Role.OBJECT, change) : inModel(item, change));
    }

    private Datum inModel(Datum value, BiFunction<Role, Datum.Scalar, Datum> change) {
        if (UNTYPED.contains(model)) return value;
        if (TRANSACTIONS.contains(model)) {
            return items(
                    value,
                    (number, micro) -> items(
                            micro,
                            (place, item) ->
                                    place == 0 ? item : scalars(item, place == 1 ? Role.KEY : Role.VALUE, change)));
        }
        if (model.equals("kafka")) {
            return items(
                    value,
                    (number, micro) -> items(
                            micro,
                            (place, item) -> place == 2
                                    ? second(item, change)
                                    : fields(item, log -> items(log, (position, pair) -> second(pair, change)))));
        }
        return model.equals("versioned-register")
                ? second(value, change)
                : scalars(value, PARSING.contains(model) ? Role.PARSED : Role.VALUE, change);
    }

    /** Skips the version or the offset in front of a value. */
    private static Datum second(Datum pair, BiFunction<Role, Datum.Scalar, Datum> change) {
        return pair instanceof Datum.Items
                ? items(pair, (place, item) -> place == 0 ? item : scalars(item, Role.VALUE, change))
                : scalars(pair, Role.VALUE, change);
    }

    private static Datum scalars(Datum value, Role role, BiFunction<Role, Datum.Scalar, Datum> change) {
        if (value instanceof Datum.Scalar scalar) return change.apply(role, scalar);
        return value instanceof Datum.Items
                ? items(value, (place, item) -> scalars(item, role, change))
                : fields(value, field -> scalars(field, role, change));
    }

    private static Datum items(Datum value, BiFunction<Integer, Datum, Datum> change) {
        if (!(value instanceof Datum.Items list)) return value;
        List<Datum> changed = new ArrayList<>(list.items().size());
        for (Datum item : list.items()) changed.add(change.apply(changed.size(), item));
        return new Datum.Items(changed);
    }

    private static Datum fields(Datum value, UnaryOperator<Datum> change) {
        if (!(value instanceof Datum.Fields map)) return value;
        Map<String, Datum> changed = new TreeMap<>(map.fields());
        changed.replaceAll((name, field) -> change.apply(field));
        return new Datum.Fields(changed);
    }
}
