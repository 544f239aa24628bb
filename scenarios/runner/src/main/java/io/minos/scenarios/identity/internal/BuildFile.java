package io.minos.scenarios.identity.internal;

import io.minos.scenarios.files.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file of a build, or a directory of them.
 *
 * @param path absolute, and with its symbolic links, so that a link which is pointed elsewhere changes the content
 * @param pattern a glob that selects the files of a directory; empty for all of them, and for a file
 */
record BuildFile(Path path, String pattern) {
    private static final int TEXT_BYTES_MAX = 1 << 20;

    BuildFile {
        Path absolute = path.toAbsolutePath();
        path = real(absolute).equals(real(absolute.normalize())) ? absolute.normalize() : absolute;
    }

    BuildFile(Path path) {
        this(path, "");
    }

    /** Returns the digest of its present content; empty if it cannot be read. */
    Optional<String> sha256() {
        return pattern.isEmpty() ? Sha256.of(path) : Sha256.ofDirectory(path, pattern);
    }

    /** Returns the regular files that it stands for. */
    List<Path> members() {
        return Files.isDirectory(path) ? Sha256.filesIn(path, pattern).orElse(List.of()) : List.of(path);
    }

    /** Returns whether this is the jar in which minos-junit lists the class path. Each JVM writes it anew. */
    boolean listsTestClassPath() {
        return name().matches("classpath-[0-9a-f]{8}\\.jar");
    }

    /** Returns whether Maven or Gradle compiles the tests to here. */
    boolean holdsTests() {
        return path.toString().matches(".*/(test-classes|(classes/\\w+|resources)/test)");
    }

    String name() {
        return nameOf(path) + (pattern.isEmpty() ? "" : "/" + pattern);
    }

    @Override
    public String toString() {
        return path + (pattern.isEmpty() ? "" : "/" + pattern);
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Returns the path without symbolic links, or the path itself if nothing is there. */
    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path;
        }
    }

    /** Returns what a word names in the first of these directories that has it. The word may be any text. */
    static Optional<Path> find(String word, List<Path> directories) {
        try {
            return directories.stream().map(directory -> directory.resolve(word))
                    .filter(path -> !word.isEmpty() && Files.exists(path)).findFirst();
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    /** Returns the entries of a list such as {@code PATH} that exist. */
    static List<Path> findAll(String list, List<Path> directories) {
        return Stream.of(list.split(File.pathSeparator)).flatMap(entry -> find(entry, directories).stream()).toList();
    }

    /** Returns the entries of a directory in the order of their names; none if it cannot be read. */
    static List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns the beginning of a text file; an empty text for a binary or unreadable one. */
    static String text(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8);
            return text.indexOf('\0') < 0 ? text : "";
        } catch (IOException unreadable) {
            return "";
        }
    }
}
