package io.minos.checker.rule.counter;

import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import java.util.List;

/** What a counter was seen to be. One that does not exist yet is read as nil, which is 0. */
public record Reading(long operation, String process, long invoked, long returned, long value, boolean isNil) {
    public static List<Reading> of(Recording recording) {
        return recording.each(operation -> operation.ok() && operation.f().equals("read") ? of(operation) : null);
    }

    private static Reading of(Recorded operation) {
        return new Reading(
                operation.index(),
                operation.process(),
                operation.invoked(),
                operation.returned(),
                operation.answered().number(0),
                operation.answered().equals(Datum.NIL));
    }

    String shown() {
        return isNil ? "nil (which counts as 0)" : Long.toString(value);
    }
}
