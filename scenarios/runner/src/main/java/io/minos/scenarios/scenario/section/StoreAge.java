package io.minos.scenarios.scenario.section;

import io.minos.format.Types;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the store holds when a run's load begins.
 *
 * @param state the file of the kept state from which the nodes start; without one, an aged run ages its store
 */
public record StoreAge(boolean aged, Optional<Path> state) {
    /** The key of scenario files, whose value is true, false or the file of a kept state. */
    public static final String FIELD = "aged";

    public static final StoreAge EMPTY = new StoreAge(false, Optional.empty());
    public static final StoreAge AGED_IN_RUN = new StoreAge(true, Optional.empty());

    public StoreAge {
        if (state.isPresent() && !aged) throw new IllegalArgumentException("a kept state is aged");
    }

    /** Returns the age of a run that starts from the kept state in this file. */
    public static StoreAge from(Path state) {
        return new StoreAge(true, Optional.of(state));
    }

    /** Reads the key's value. A path is relative to the directory of the scenario's file. */
    public static StoreAge parse(String text, Path file) {
        if (text.isBlank()) throw new IllegalArgumentException(text);
        return Types.truth(text)
                .map(aged -> aged ? AGED_IN_RUN : EMPTY)
                .orElseGet(() -> from(file.toAbsolutePath().resolveSibling(text).normalize()));
    }

    /** Returns the key's value. */
    public String text() {
        return state.map(Path::toString).orElse(Boolean.toString(aged));
    }
}
