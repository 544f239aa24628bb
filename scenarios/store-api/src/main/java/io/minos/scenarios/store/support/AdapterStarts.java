package io.minos.scenarios.store.support;

import java.time.Duration;
import java.util.Optional;

/** The nodes of a store whose clients are processes. */
public interface AdapterStarts {
    /** Returns how long the adapter that was started last took to answer {@code init}; empty if none has. */
    Optional<Duration> lastAdapterStart();
}
