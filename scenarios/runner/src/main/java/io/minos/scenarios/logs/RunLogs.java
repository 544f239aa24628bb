package io.minos.scenarios.logs;

import io.minos.checker.logs.StampedLog;
import io.minos.format.output.Artifacts;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The nodes' logs in a run's directory, by node, each to be read line by line as often as one likes. */
public final class RunLogs {
    /** In a run's directory, what is the nodes' own. */
    public static final String NODES = "nodes";

    public static final String SUFFIX = ".log";

    private RunLogs() {}

    /** Those that are there, packed by gzip or not; a directory without any is one of a run without processes. */
    public static Map<String, Supplier<Stream<String>>> in(Path run) throws IOException {
        Map<String, Path> logs = new LinkedHashMap<>();
        List<Path> files = FileTrees.entries(run.resolve(NODES));
        for (String suffix : List.of(SUFFIX, SUFFIX + LogLines.PACKED)) {
            files.stream()
                    .filter(file -> file.toString().endsWith(suffix))
                    .forEach(file -> logs.putIfAbsent(node(file, suffix), file));
        }
        return of(logs);
    }

    private static String node(Path file, String suffix) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - suffix.length());
    }

    /** Returns the logs in these files, by node. */
    public static Map<String, Supplier<Stream<String>>> of(Map<String, Path> files) {
        Map<String, Supplier<Stream<String>>> logs = new LinkedHashMap<>();
        files.forEach((node, file) -> logs.put(node, new LogFile(file)));
        return Collections.unmodifiableMap(logs);
    }

    private record LogFile(Path file) implements StampedLog {
        @Override
        public Stream<String> get() {
            Artifacts.catchUp(file);
            return LogLines.of(file);
        }

        @Override
        public Stream<String> lines(LongConsumer arrival) {
            Artifacts.catchUp(file);
            return LogLines.stamped(file, arrival);
        }
    }

    /** Returns a node's log in this directory and, if it has them, its stamps. They are copied and removed together. */
    public static List<Path> files(Path nodes, String node) {
        Path log = nodes.resolve(node + SUFFIX);
        Artifacts.catchUp(log);
        return Files.exists(LogStamps.of(log)) ? List.of(log, LogStamps.of(log)) : List.of(log);
    }

    /** Returns the file that says when the lines of a log arrived. */
    public static Path stampsOf(Path log) {
        return LogStamps.of(log);
    }

    /** Begins the line of such a file that says at which byte of the whole log a slice begins. */
    public static final String STAMPS_FROM = LogStamps.FROM;
}
