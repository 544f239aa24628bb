package io.minos.scenarios.scenario;

import io.minos.checker.internal.format.Typos;
import java.util.Collection;

/** @deprecated Minos adds spelling hints to its own messages */
@Deprecated
public final class Spelling {
    private Spelling() {}

    /** {@code " (did you mean leader?)"}; empty: nothing is like it. */
    public static String hint(String given, Collection<String> known) {
        return Typos.hint(given, known);
    }
}
