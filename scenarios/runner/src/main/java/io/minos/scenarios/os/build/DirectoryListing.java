package io.minos.scenarios.os.build;

import io.minos.reports.runs.Candidate;
import io.minos.scenarios.os.Sha256;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a directory that a node has listed, by the names that matter to the node. A job also writes logs and
 * reports into such directories, so the entries that the node went on to use decide which names those are.
 */
final class DirectoryListing {
    private static final String ALL = "*";
    /** Python's import lists each directory on its path, and looks only for these. */
    private static final String MODULES = ".py,.pyc,.so,/__init__.py";

    private DirectoryListing() {}

    static List<Path> entries(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .sorted()
                .toList();
    }

    static boolean hasModules(Path directory) {
        return entries(directory).stream().anyMatch(entry -> matters(entry, MODULES));
    }

    /**
     * Returns the endings that matter, a colon, and the digest of the names with them. Every name matters if the node
     * used all files or none. Otherwise it has chosen among them, and the endings of its choice matter.
     *
     * @param entries those that the directory had, without the ones that the nodes wrote
     * @param isForImport whether only Python's import has listed it
     * @param getsOutput whether the nodes or Minos write into the directory
     */
    static String describe(List<Path> entries, Predicate<Path> wasUsed, boolean isForImport, boolean getsOutput) {
        List<Path> files = entries.stream().filter(Files::isRegularFile).toList();
        List<Path> used = files.stream().filter(wasUsed).toList();
        String endings = isForImport
                ? MODULES
                : !getsOutput && (used.isEmpty() || used.equals(files))
                        ? ALL
                        : used.stream()
                                .map(DirectoryListing::ending)
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(","));
        return state(entries, endings);
    }

    /** Returns what {@link #describe} would say of these entries, with the endings of an earlier description. */
    static String describeAgain(List<Path> entries, String earlier) {
        return state(entries, earlier.replaceFirst(":.*", ""));
    }

    private static String state(List<Path> entries, String endings) {
        return endings + ":"
                + Candidate.abbreviated(Sha256.ofText(entries.stream()
                        .filter(entry -> matters(entry, endings))
                        .map(entry -> String.valueOf(entry.getFileName()))
                        .collect(Collectors.joining("/"))));
    }

    private static boolean matters(Path entry, String endings) {
        if (endings.equals(ALL)) {
            return !entry.endsWith("__pycache__");
        } else if (Files.isDirectory(entry)) {
            return endings.equals(MODULES) && Files.exists(entry.resolve("__init__.py"));
        }
        return List.of(endings.split(",", -1)).contains(ending(entry));
    }

    /** A name without an extension has the ending ".". */
    private static String ending(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.matches("(?s).*\\.\\w+") ? name.substring(name.lastIndexOf('.')) : ".";
    }
}
