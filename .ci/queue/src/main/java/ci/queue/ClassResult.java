package ci.queue;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * What became of the tests of one class.
 *
 * @param failures each names a test, and has its stack trace
 * @param skips the reason for each skipped test
 */
record ClassResult(String name, double seconds, int passed, List<String> failures, List<String> skips)
        implements Serializable {
    int count() {
        return passed + failures.size() + skips.size();
    }

    /** A reader finds the whole file or none. */
    void write(Path file) throws IOException {
        Path partial = file.resolveSibling(file.getFileName() + ".part");
        try (var out = new ObjectOutputStream(Files.newOutputStream(partial))) {
            out.writeObject(this);
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static ClassResult read(Path file) throws IOException {
        try (var in = new ObjectInputStream(Files.newInputStream(file))) {
            return (ClassResult) in.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }
}
