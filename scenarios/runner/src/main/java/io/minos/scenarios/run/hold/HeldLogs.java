package io.minos.scenarios.run.hold;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.minos.format.output.Artifacts;
import io.minos.scenarios.cluster.node.HeldNodes;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Collectors;

/** The sizes of the nodes' logs when a hold began. What a person makes a node log must not count against the store. */
public record HeldLogs(Map<Path, Long> bytes) {
    private static final String SUFFIX = ".held";

    public static HeldLogs of(HeldNodes nodes) {
        return new HeldLogs(nodes.names().stream()
                .map(nodes::log)
                .collect(Collectors.toMap(log -> log, log -> log.toFile().length())));
    }

    /** Moves the later lines of each log into a file beside it. The nodes must have ended. */
    public void setLaterLinesAside() throws IOException {
        for (Map.Entry<Path, Long> size : bytes.entrySet()) {
            Path log = size.getKey();
            Artifacts.release(log);
            if (log.toFile().length() <= size.getValue()) continue;
            try (FileChannel whole = FileChannel.open(log, READ, WRITE)) {
                try {
                    Files.copy(
                            Channels.newInputStream(whole.position(size.getValue())),
                            log.resolveSibling(log.getFileName() + SUFFIX),
                            StandardCopyOption.REPLACE_EXISTING);
                } finally {
                    whole.truncate(size.getValue());
                }
            }
        }
    }
}
