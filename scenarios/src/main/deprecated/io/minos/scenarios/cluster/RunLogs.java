package io.minos.scenarios.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** @deprecated Use {@link io.minos.scenarios.logs.RunLogs}. */
@Deprecated
public final class RunLogs {
    public static final String NODES = io.minos.scenarios.logs.RunLogs.NODES;

    private RunLogs() {}

    public static Map<String, Supplier<Stream<String>>> in(Path run) throws IOException {
        return io.minos.scenarios.logs.RunLogs.in(run);
    }
}
