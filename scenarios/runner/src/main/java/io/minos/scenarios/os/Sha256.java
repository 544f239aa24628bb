package io.minos.scenarios.os;

import io.minos.reports.runs.Provenance;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageBuild;
import io.minos.scenarios.store.support.FileCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** Identifies a build of a program, or a scenario, by its content. All digests are in hex. */
public final class Sha256 {
    private static final int ENTRIES_MAX = 200_000;
    private static final FileCache<String> OF_FILES = new FileCache<>();

    private Sha256() {}

    /** Returns what {@code sha256sum} prints, or the digest of a whole directory; empty if it cannot be read. */
    public static Optional<String> of(Path file) {
        return Files.isDirectory(file) ? ofDirectory(file, "") : OF_FILES.get(file, () -> read(file));
    }

    /** Returns the digest of the names and contents of {@link #filesIn}; empty if one cannot be read. */
    public static Optional<String> ofDirectory(Path directory, String pattern) {
        return filesIn(directory, pattern).flatMap(files -> {
            List<String> lines = files.stream()
                    .flatMap(file -> of(file).map(digest -> digest + " " + directory.relativize(file)).stream())
                    .toList();
            return lines.size() < files.size() ? Optional.empty() : Optional.of(ofText(String.join("\n", lines)));
        });
    }

    /**
     * Returns the files in a directory, without Git's and Python's caches; empty if it cannot be read or is too large.
     *
     * @param pattern a glob for the paths within the directory; empty for all
     */
    public static Optional<List<Path>> filesIn(Path directory, String pattern) {
        PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + (pattern.isEmpty() ? "**" : pattern));
        List<Path> files = new ArrayList<>();
        Set<Path> visited = new HashSet<>();
        Deque<Path> left = new ArrayDeque<>(List.of(directory));
        try {
            for (int entries = 0; !left.isEmpty(); entries++) {
                Path entry = left.remove();
                if (entries > ENTRIES_MAX) {
                    return Optional.empty();
                } else if (Files.isRegularFile(entry) && matcher.matches(directory.relativize(entry))) {
                    files.add(entry);
                } else if (isEntered(entry, directory, pattern) && visited.add(entry.toRealPath())) {
                    left.addAll(FileTrees.entries(entry));
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
        return visited.isEmpty()
                ? Optional.empty()
                : Optional.of(files.stream().sorted().toList());
    }

    private static boolean isEntered(Path entry, Path top, String pattern) {
        boolean isDeep = pattern.isEmpty() || pattern.contains("**");
        return Files.isDirectory(entry)
                && (entry.equals(top) || (isDeep && !entry.endsWith(".git") && !entry.endsWith("__pycache__")));
    }

    private static Optional<String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(DigestUtils.sha256Hex(in));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns the digest of a single file, and for several the digest of their digests, a line each; empty if there
     * is no file, or one cannot be read.
     */
    public static Optional<String> ofFiles(List<Path> files) {
        List<String> digests = files.stream().flatMap(file -> of(file).stream()).toList();
        if (files.isEmpty() || digests.size() < files.size()) {
            return Optional.empty();
        }
        return Optional.of(combined(digests));
    }

    /** Returns a single digest itself, and for several the digest of all. */
    public static String combined(List<String> digests) {
        return digests.size() == 1 ? digests.get(0) : ofText(String.join("\n", digests) + "\n");
    }

    /** As {@link #facts}, for a store whose build consists of files or of container images. */
    public static Map<String, String> factsOfBuild(StoreProgram program) {
        if (!(program instanceof ImageBuild build)) {
            return facts(program.files());
        }
        Map<String, String> facts = new TreeMap<>(Map.of(
                Provenance.SHA256,
                        combined(Stream.concat(build.images().values().stream(), build.mountedConfiguration().stream())
                                .toList()),
                Provenance.FILES, String.join(", ", build.images().keySet())));
        build.buildDoubt().ifPresent(doubt -> facts.put(Provenance.IMAGE_DOUBT, doubt));
        return facts;
    }

    /** Returns the facts by which a run names the build that consists of these files; none if it has no digest. */
    public static Map<String, String> facts(List<Path> files) {
        Map<String, String> facts = new LinkedHashMap<>();
        ofFiles(files).ifPresent(digest -> {
            facts.put(Provenance.SHA256, digest);
            facts.put(
                    Provenance.FILES,
                    files.stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .collect(Collectors.joining(", ")));
        });
        return facts;
    }

    public static String ofText(String text) {
        return DigestUtils.sha256Hex(text);
    }
}
