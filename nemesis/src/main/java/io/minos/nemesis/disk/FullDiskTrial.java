package io.minos.nemesis.disk;

import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Databases write through a map to what they have allocated beforehand. Where a file system needs new blocks for that, because it copies on
 * write or shares them, a full disk kills them with SIGBUS, which no store can help. Which one does that is found out by trying.
 */
final class FullDiskTrial {
    private static final Logger log = LoggerFactory.getLogger(FullDiskTrial.class);
    private static final int PAGE_BYTES = 4096;
    private static final int PAGES = 8;
    private static final byte WRITTEN = 1;

    private FullDiskTrial() {}

    /**
     * Fills this small disk, and empties it again.
     *
     * @throws IOException what is allocated cannot be written then
     */
    static void pass(Path disk) throws IOException {
        Path file = Files.write(disk.resolve("trial"), new byte[PAGES * PAGE_BYTES]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.force(true);
            Ballast ballast = Ballast.load(disk, 0);
            try {
                write(channel);
            } finally {
                ballast.release();
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /**
     * The JVM survives SIGBUS: it leaves out the write, and some time later throws an error in the thread that tried. So that is one of its
     * own, and the file tells.
     */
    static void write(FileChannel file) throws IOException {
        MappedByteBuffer map = file.map(FileChannel.MapMode.READ_WRITE, 0, PAGES * PAGE_BYTES);
        Thread writer = new Thread(
                () -> {
                    for (int page = 0; page < PAGES; page++) {
                        map.put(page * PAGE_BYTES, WRITTEN);
                    }
                },
                "full-disk-trial");
        writer.setUncaughtExceptionHandler(
                (thread, error) -> log.debug("a write to a full disk failed: {}", error.toString()));
        writer.start();
        Waits.run(() -> writer.join());
        for (int page = 0; page < PAGES; page++) {
            ByteBuffer first = ByteBuffer.allocate(1);
            if (file.read(first, (long) page * PAGE_BYTES) < 1 || first.get(0) != WRITTEN) {
                throw new IOException("what a process has allocated cannot be written when the disk is full");
            }
        }
    }
}
