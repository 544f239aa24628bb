package io.minos.scenarios.scenario;

import io.minos.checker.internal.format.Typos;
import java.util.Collection;

/** What was probably meant by a word that is none of those there are. */
public final class Spelling {
    private Spelling() {}

    /** {@code " (did you mean leader?)"}; empty: nothing is like it. */
    public static String hint(String given, Collection<String> known) {
        return Typos.hint(given, known);
    }
}
