package io.minos.scenarios.cluster;

import java.io.IOException;
import java.nio.file.Path;

/** @deprecated Use {@link io.minos.scenarios.files.FileTrees}. */
@Deprecated
public final class Trees {
    private Trees() {}

    public static void copy(Path from, Path to) throws IOException {
        io.minos.scenarios.files.FileTrees.copy(from, to);
    }

    public static void delete(Path directory) throws IOException {
        io.minos.scenarios.files.FileTrees.delete(directory);
    }
}
