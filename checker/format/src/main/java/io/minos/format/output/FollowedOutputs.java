package io.minos.format.output;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Overwrites the secrets in the files to which other processes append. A process writes to its file directly, so it
 * never waits for Minos, and loses no line if either is killed. Thread-safe.
 */
final class FollowedOutputs {
    private static final long POLL_MILLIS = 20;
    private static final int CHUNK_BYTES = 1 << 20;
    /** A line without an end is read again from at most this far back. */
    private static final int OPEN_LINE_BYTES = 4 << 10;

    private static final Map<Path, Output> FOLLOWED = new ConcurrentHashMap<>();

    private static final class Output {
        private final File file;
        private long seenBytes;
        private long maskedBytes;

        Output(Path file) {
            this.file = file.toFile();
        }

        synchronized void catchUp() {
            long bytes = file.length();
            if (bytes == seenBytes) return;
            if (bytes < seenBytes) maskedBytes = 0; // It was removed, and has begun anew.
            // Unlike a channel, this is not closed by an interrupt.
            try (var content = bytes == 0 ? null : new RandomAccessFile(file, "rw")) {
                for (long end = maskedBytes; end < bytes; ) end = maskChunk(content, bytes);
                seenBytes = bytes;
            } catch (IOException removedMeanwhile) {
                seenBytes = 0;
                maskedBytes = 0;
            }
        }

        /** Returns the position at which the chunk ends. */
        private long maskChunk(RandomAccessFile content, long bytes) throws IOException {
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, bytes - maskedBytes)];
            content.seek(maskedBytes);
            content.readFully(chunk);
            if (Secrets.overwrite(chunk, Secrets.Scope.MESSAGE)) {
                content.seek(maskedBytes);
                content.write(chunk);
            }
            long end = maskedBytes + chunk.length;
            int lines = chunk.length;
            while (lines > 0 && chunk.length - lines < OPEN_LINE_BYTES && chunk[lines - 1] != '\n') lines--;
            maskedBytes += lines;
            return end;
        }
    }

    static {
        Executors.newSingleThreadScheduledExecutor(task -> {
                    var thread = new Thread(task, "output-masker");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(
                        () -> FOLLOWED.values().forEach(Output::catchUp),
                        POLL_MILLIS,
                        POLL_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    private FollowedOutputs() {}

    static void follow(Path file) {
        FOLLOWED.computeIfAbsent(file.toAbsolutePath().normalize(), Output::new).catchUp();
    }

    static void catchUp(Path path, boolean isLast) {
        Path root = path.toAbsolutePath().normalize();
        FOLLOWED.forEach((file, output) -> {
            if (!file.startsWith(root)) return;
            if (isLast) FOLLOWED.remove(file);
            output.catchUp();
        });
    }
}
