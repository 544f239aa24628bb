package io.minos.node.wal.chronicle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Whether files in a directory can share blocks, found out by making two that do. A block that is shared is copied when it is
 * written, so allocating it beforehand does not help on a full disk. The file system's type does not tell: an overlay has that
 * of what lies beneath, and XFS is made with it or without.
 */
final class SharedBlocks {
    private static final int BYTES = 4096;
    private static final long PATIENCE_SECONDS = 5;

    private SharedBlocks() {}

    /** False as well when it cannot be found out: there is no {@code cp} that knows of it, or no room. */
    static boolean arePossibleIn(Path directory) throws IOException {
        Path one = directory.resolve("shared-blocks.1");
        Path other = directory.resolve("shared-blocks.2");
        try {
            Files.write(one, new byte[BYTES]);
            Process copy = new ProcessBuilder(List.of("cp", "--reflink=always", one.toString(), other.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!copy.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                copy.destroyForcibly();
                return false;
            }
            return copy.exitValue() == 0;
        } catch (IOException notToBeFoundOut) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            Files.deleteIfExists(one);
            Files.deleteIfExists(other);
        }
    }
}
