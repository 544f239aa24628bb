package io.minos.scenarios.logs;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Notices a node that floods its log, before the output disk is full. One thread at a time may use it. */
public final class LogGrowth {
    /** Checking so much takes about a minute. */
    private static final long BYTES_MAX = 1L << 30;

    /** The logs of a long run are checked segment by segment, so what they had before does not count. */
    private final Map<String, Long> firstBytes = new HashMap<>();

    /** Returns why the load has to end, if the log has grown by too much since the first look at it. */
    public Optional<String> excess(String node, Path log) {
        long bytes = log.toFile().length();
        firstBytes.putIfAbsent(node, bytes);
        return bytes - firstBytes.get(node) <= BYTES_MAX
                ? Optional.empty()
                : Optional.of(node + " has logged more than " + (BYTES_MAX >> 30) + " GiB; lower its log level");
    }
}
