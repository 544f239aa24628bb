package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;

/** What operations of these promises have in common. */
public final class Words {
    private Words() {}

    /** @throws IllegalArgumentException in one line, if it is another operation */
    public static void only(Recorded operation, String f) {
        if (!operation.f().equals(f)) {
            throw new IllegalArgumentException(operation.f() + " is not an operation of this model");
        }
    }

    /** @throws IllegalArgumentException if it is no whole number */
    public static long whole(Datum value) {
        value.someText();
        return value.number(0);
    }
}
