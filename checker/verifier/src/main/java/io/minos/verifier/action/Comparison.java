package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import java.util.List;
import java.util.Locale;

/**
 * A condition of a {@link Branch}, as in etcd. It must hold for every key of the span, in the state before the request.
 * A span without keys is compared as one key whose numbers are 0, and whose value fails every comparison.
 *
 * @param operand a key whose {@code field} is what the keys are compared with
 */
public record Comparison(KeySpan keys, EntryField field, Relation relation, KeyEntry operand) implements Instruction {
    private static final KeyEntry ABSENT = new KeyEntry("", "", 0, 0, 0, 0);

    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    public static Comparison isAbsent(String key) {
        return equalTo(key, EntryField.VERSION, 0);
    }

    public static Comparison hasValue(String key, String value) {
        return new Comparison(KeySpan.of(key), EntryField.VALUE, Relation.EQUAL, new KeyEntry(key, value, 0, 0, 0, 0));
    }

    public static Comparison equalTo(String key, EntryField field, long number) {
        return new Comparison(
                KeySpan.of(key), field, Relation.EQUAL, new KeyEntry(key, "", number, number, number, number));
    }

    /** A comparison does nothing by itself. Its branch evaluates it. */
    @Override
    public void perform(Execution execution) {}

    Cell cell() {
        return new Cell.OfKey(keys.first());
    }

    /** Returns false if the comparison is about the revision of a key, and revisions are not replayed. */
    boolean isDecided(Execution execution) {
        return execution.contract().revisions()
                || (field != EntryField.MOD && field != EntryField.CREATE)
                || execution.rangeBefore(keys).isEmpty();
    }

    boolean mayHold(Execution execution) {
        List<KeyEntry> entries = execution.rangeBefore(keys);
        if (entries.isEmpty()) return field != EntryField.VALUE && holdsFor(ABSENT);
        return !isDecided(execution) || entries.stream().allMatch(this::holdsFor);
    }

    private boolean holdsFor(KeyEntry entry) {
        int order = field.compare(entry, operand);
        return switch (relation) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
        };
    }

    @Override
    public String toString() {
        return field.name().toLowerCase(Locale.ROOT) + "(" + keys.first() + ") "
                + List.of("=", ">", "<", "!=").get(relation.ordinal()) + " "
                + (field == EntryField.VALUE ? '"' + operand.value() + '"' : operand.mod());
    }
}
