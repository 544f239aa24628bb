package io.minos.scenarios.bench.cli;

import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.os.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** A new directory for a benchmark's files, which is deleted when it is closed. */
final class ScratchDirectory implements Closeable {
    final Path path;

    ScratchDirectory(Path parent) {
        path = Destination.temporary(parent);
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}
