package io.minos.scenarios.cluster;

import java.nio.file.Path;

/** @deprecated Use {@link io.minos.scenarios.logs.LastError}. */
@Deprecated
public final class LastWords {
    private LastWords() {}

    public static String of(Path log) {
        return io.minos.scenarios.logs.LastError.of(log);
    }
}
