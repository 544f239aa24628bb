package io.minos.checker.history;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a history was read from, so that the verifier can read the same lines by itself.
 *
 * @param file null for a history that was made in memory, or read from a stream that cannot be read again
 */
public record HistorySource(@Nullable Path file) {}
