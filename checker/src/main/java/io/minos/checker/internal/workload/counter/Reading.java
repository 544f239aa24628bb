package io.minos.checker.internal.workload.counter;

import io.minos.checker.internal.workload.Words;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import java.util.List;

/** What a counter was seen to be. */
public record Reading(long operation, String process, long invoked, long returned, long value) {
    public static List<Reading> of(Recording recording) {
        return recording.each(operation -> operation.ok() && operation.f().equals("read") ? of(operation) : null);
    }

    private static Reading of(Recorded operation) {
        return new Reading(operation.index(), operation.process(), operation.invoked(), operation.returned(), Words.whole(operation.answered()));
    }
}
