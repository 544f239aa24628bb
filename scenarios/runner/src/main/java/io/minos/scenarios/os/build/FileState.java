package io.minos.scenarios.os.build;

import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Describes what is at a path by one word, which a run records and a gate computes again. */
final class FileState {
    static final String ABSENT = "absent";
    static final String DIRECTORY = "directory";
    /** The nodes have written the file, so its content is no part of the build. */
    static final String WRITTEN = "written";

    static final String UNREADABLE = "unreadable";
    /** It is a pipe, a socket or a device. */
    static final String SPECIAL = "special";

    private FileState() {}

    /** Returns the SHA-256 of a regular file, and else one of the words above. */
    static String of(Path path) {
        return Files.isRegularFile(path)
                ? whole(path)
                : Files.isDirectory(path) ? DIRECTORY : Files.exists(path) ? SPECIAL : ABSENT;
    }

    /** Returns the SHA-256 also for a directory, with all files below it. */
    static String whole(Path path) {
        return Files.exists(path) ? Sha256.of(path).orElse(UNREADABLE) : ABSENT;
    }

    /** Returns the size and the time of a file, which is enough to see that it has changed on one machine. */
    static String stamp(Path path) {
        try {
            return Files.isRegularFile(path)
                    ? Files.size(path) + "@" + Files.getLastModifiedTime(path).toInstant()
                    : of(path);
        } catch (IOException removed) {
            return ABSENT;
        }
    }

    static boolean isDigest(String state) {
        return state.matches("[0-9a-f]{32,64}");
    }
}
