package io.minos.scenarios.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Whole directories. */
public final class FileTrees {
    private FileTrees() {}

    /**
     * Copies a directory's files, directories and links; does nothing when there is none. Sockets, pipes and devices
     * hold no data, and are skipped.
     *
     * @throws IOException for the first entry that could not be copied, after all others have been
     */
    public static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            return;
        }
        Files.createDirectories(to);
        IOException first = null;
        for (Path entry : entries(from)) {
            Path target = to.resolve(entry.getFileName().toString());
            try {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    copy(entry, target);
                } else if (Files.isSymbolicLink(entry) || Files.isRegularFile(entry)) {
                    Files.copy(entry, target, StandardCopyOption.REPLACE_EXISTING, LinkOption.NOFOLLOW_LINKS);
                }
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Deletes a directory with all that is in it; does nothing when there is none. */
    public static void delete(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            PathUtils.deleteDirectory(directory);
        }
    }

    /** Returns what is directly in a directory, sorted by name; nothing when there is no such directory. */
    public static List<Path> entries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
