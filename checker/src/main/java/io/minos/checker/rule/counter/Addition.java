package io.minos.checker.rule.counter;

import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that was added to a counter, and may have been.
 *
 * @param returned when it certainly had been; {@link Recorded#NEVER}: nobody knows whether it was
 */
public record Addition(long operation, long invoked, long returned, long amount) {
    static List<Addition> of(Recording recording) {
        long[] magnitude = {0};
        return recording.each(operation -> {
            Addition addition = of(operation);
            if (addition == null) return null;
            // No sum of some of the additions is further from 0 than this, so none overflows.
            magnitude[0] += Math.abs(addition.amount());
            if (magnitude[0] < 0 || addition.amount() == Long.MIN_VALUE) {
                throw new IllegalArgumentException("the additions exceed a 64-bit counter");
            }
            return addition;
        });
    }

    private static @Nullable Addition of(Recorded operation) {
        if (operation.f().equals("read")) return null;
        Words.only(operation, "add");
        return operation.failed()
                ? null
                : new Addition(
                        operation.index(),
                        operation.invoked(),
                        operation.returned(),
                        Words.whole(operation.argument()));
    }

    boolean certain() {
        return returned != Recorded.NEVER;
    }
}
