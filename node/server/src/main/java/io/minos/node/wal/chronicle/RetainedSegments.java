package io.minos.node.wal.chronicle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The segments that a snapshot covers but {@code --max-wals} retains. While the subdirectory {@value #DIRECTORY}
 * exists, the log moves covered segments there instead of deleting them. Recovery never reads them, so they cannot
 * slow down or fail a start.
 */
public final class RetainedSegments {
    public static final String DIRECTORY = "retained";

    private final Path wal;
    private final Path retained;

    public RetainedSegments(Path wal) {
        this.wal = wal;
        this.retained = wal.resolve(DIRECTORY);
    }

    /**
     * Deletes the oldest retained segments until both limits hold or none is left, and makes the log retain further
     * ones unless {@code segmentsMax} is 1. It may run while the log is written.
     *
     * @param segmentsMax the limit for the retained segments and those in use together
     */
    public void purge(int segmentsMax, long freeBytesMin) throws IOException {
        if (Files.isDirectory(retained)) {
            var oldestFirst = SegmentDirectory.of(retained).files().values();
            int segments = oldestFirst.size() + SegmentDirectory.of(wal).files().size();
            for (Path file : oldestFirst) {
                if (segments <= segmentsMax && wal.toFile().getUsableSpace() >= freeBytesMin) {
                    break;
                }
                Files.deleteIfExists(file);
                segments--;
            }
        }
        if (segmentsMax == 1) {
            Files.deleteIfExists(retained);
        } else {
            Files.createDirectories(retained);
        }
    }
}
