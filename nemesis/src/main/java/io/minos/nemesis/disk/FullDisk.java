package io.minos.nemesis.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the system says that a disk is full: Java has no type for it, only words, in the language that the process runs in. That
 * there is no space afterwards is no proof, nor that there is some: the disk's user writes and frees all the time.
 */
final class FullDisk {
    /** Every write to it fails as one to a full disk does. */
    private static final Path ALWAYS_FULL = Path.of("/dev/full");

    private static final String ENGLISH = "No space left on device";
    private static final String QUOTA = "Disk quota exceeded";
    private static final String HERE = words();

    private FullDisk() {}

    static boolean refused(IOException write) {
        String message = String.valueOf(write.getMessage());
        return Stream.of(ENGLISH, QUOTA, HERE).anyMatch(message::contains);
    }

    private static String words() {
        try (FileChannel full = FileChannel.open(ALWAYS_FULL, StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
            return ENGLISH;
        } catch (IOException e) {
            boolean missing = String.valueOf(e.getMessage()).contains(ALWAYS_FULL.toString());
            return missing ? ENGLISH : Optional.ofNullable(e.getMessage()).orElse(ENGLISH);
        }
    }
}
