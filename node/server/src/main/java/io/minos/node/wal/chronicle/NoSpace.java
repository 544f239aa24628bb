package io.minos.node.wal.chronicle;

import io.minos.node.wal.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a full disk from a broken one. Java has no type for it, only the system's words for ENOSPC and EDQUOT, which are those
 * of the language that the process runs in.
 */
final class NoSpace {
    /** Whoever writes to it is told that there is no space left. */
    private static final Path FULL = Path.of("/dev/full");

    private static final String DISK = "No space left on device";
    private static final String QUOTA = "Disk quota exceeded";

    private NoSpace() {}

    /** The exception as a {@link NoSpaceException} if that is what it means, itself otherwise. */
    static IOException of(IOException e, String message) {
        String text = Optional.ofNullable(e.getMessage()).orElse("");
        return Stream.of(DISK, QUOTA, Words.HERE).anyMatch(text::contains) ? new NoSpaceException(message, e) : e;
    }

    /** Asked for once, when a write has failed. */
    private static final class Words {
        static final String HERE = ofFullDisk();

        private static String ofFullDisk() {
            try (FileChannel full = FileChannel.open(FULL, StandardOpenOption.WRITE)) {
                full.write(ByteBuffer.allocate(1));
            } catch (IOException told) {
                return Optional.ofNullable(told.getMessage())
                        .filter(words -> !words.contains(FULL.toString()))
                        .orElse(DISK);
            }
            return DISK; // no such device here
        }
    }
}
