package io.minos.scenarios.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Suites for tests. */
public final class Suites {
    private Suites() {}

    /** What a file with these lines is read as. */
    public static Suite of(Path directory, String... lines) {
        try {
            return SuiteFile.read(
                    Files.writeString(directory.resolve("nightly.yaml"), String.join("\n", lines) + "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
