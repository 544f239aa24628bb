package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that a node writes outside its data directory, which no crash state covers. Most of them are logs for
 * people. A file holds state if it changes after the set-up, and the node reads it back. Thread-safe.
 */
public final class OutsideFiles {
    private static final int FILES_MAX = 1000;
    private static final int COMPARED_BYTES_MAX = 1 << 20;
    private static final String ACCESSED = "lastAccessTime";
    private static final FileTime NEVER = FileTime.fromMillis(0);
    /** These describe a process and not its data, so a newer one does a recovery no harm. */
    private static final Pattern OF_PROCESS = Pattern.compile("\\.(pid|lock)$|/hsperfdata_|/__pycache__/");

    private static final Pattern OF_RUNTIME = Pattern.compile("/hsperfdata_|/__pycache__");

    private final Path disk;
    private final UnaryOperator<Path> fromHere;
    private final Path run;
    private final Set<Path> written = new TreeSet<>();
    private final Set<Path> synced = new TreeSet<>();
    private final Set<Path> watched = new HashSet<>();
    private final Map<Path, Optional<String>> afterSetUp = new HashMap<>();
    private Optional<Path> shared = Optional.empty();

    /**
     * @param disk the node's file system, as the node sees it
     * @param run the run directory, whose logs and assertions Minos itself reads
     */
    OutsideFiles(Path disk, UnaryOperator<Path> fromHere, Path run) {
        this.disk = disk;
        this.fromHere = fromHere;
        this.run = run;
    }

    synchronized void add(DiskEvent event) {
        boolean renames = event.kind() == DiskEvent.Kind.OUTSIDE_RENAME;
        try {
            Path file = Path.of(renames ? event.other() : event.path());
            boolean syncs =
                    renames ? synced.remove(Path.of(event.path())) : event.kind() == DiskEvent.Kind.OUTSIDE_SYNC;
            if (shared.isEmpty()
                    && !file.startsWith(run)
                    && !file.startsWith(disk.resolveSibling(""))
                    && !disk.startsWith(file)
                    && !OF_RUNTIME.matcher(file.toString()).find()) {
                shared = Optional.of(file);
            }
            if (renames) {
                written.remove(Path.of(event.path()));
            }
            if (mayHoldState(file) && (syncs ? synced : written).size() < FILES_MAX) {
                (syncs ? synced : written).add(file);
            }
        } catch (InvalidPathException e) {
            throw new IllegalStateException("the name " + event.path() + " is not in the locale's encoding", e);
        }
    }

    private boolean mayHoldState(Path file) {
        boolean isOutput = file.startsWith(run) && !file.startsWith(disk.resolveSibling(""));
        return !isOutput
                && !disk.startsWith(file)
                && !OF_PROCESS.matcher(file.toString()).find();
    }

    /** Returns a file that the node has written at any time, and that a node of another run may write too. */
    public synchronized Optional<Path> shared() {
        return shared;
    }

    /** A start script may write the same configuration at every start, so contents are compared and not times. */
    synchronized void endSetUp() {
        all().forEach(file -> afterSetUp.put(file, digest(file)));
        written.addAll(synced); // A mapped file can change without a further event.
        written.removeIf(file -> Files.notExists(fromHere(file)));
        synced.clear();
    }

    /** Returns a file that the node has changed since the set-up, preferably one that it has synced. */
    public synchronized Optional<Path> changed() {
        // A comparison would count as a read of a watched file.
        return all().filter(file -> watched.contains(file) || hasChanged(file)).findFirst();
    }

    /** Begins to watch whether the stopped node, once started, reads one of the files. */
    public synchronized void watchReads() {
        watched.clear();
        all().filter(this::hasChanged)
                .filter(file -> Files.exists(fromHere(file)))
                .forEach(watched::add);
        watched.forEach(this::resetAccessTime);
    }

    /** Returns a file that the node has read since {@link #watchReads}, or that it once synced and has removed. */
    public synchronized Optional<Path> neededForRecovery() {
        return all().filter(file -> Files.notExists(fromHere(file))
                        ? synced.contains(file)
                        : watched.contains(file) && wasRead(file))
                .findFirst();
    }

    private Stream<Path> all() {
        return Stream.concat(synced.stream(), written.stream());
    }

    private Path fromHere(Path file) {
        return fromHere.apply(file);
    }

    private boolean hasChanged(Path file) {
        Optional<String> before = afterSetUp.getOrDefault(file, Optional.empty());
        return before.isEmpty() || !before.equals(digest(file));
    }

    /** Reads the file or directory, and returns nothing if it is gone. */
    private Optional<String> digest(Path file) {
        try {
            if (Files.isDirectory(fromHere(file))) {
                try (Stream<Path> entries = Files.list(fromHere(file))) {
                    return Optional.of(
                            "names " + entries.mapToLong(Path::hashCode).sum());
                }
            }
            try (InputStream in = Files.newInputStream(fromHere(file))) {
                byte[] bytes = in.readNBytes(COMPARED_BYTES_MAX);
                return Optional.of(Files.size(fromHere(file)) + " " + Arrays.hashCode(bytes) + " "
                        + (in.read() < 0 ? NEVER : Files.getLastModifiedTime(fromHere(file))));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** A file system that notes no reads, as with {@code noatime}, leaves every file in doubt. */
    private void resetAccessTime(Path file) {
        try {
            Files.setAttribute(fromHere(file), ACCESSED, NEVER);
            digest(file);
            Files.setAttribute(
                    fromHere(file), ACCESSED, wasRead(file) ? NEVER : Files.getLastModifiedTime(fromHere(file)));
        } catch (IOException e) {
            // The file keeps its access time, and so counts as read.
        }
    }

    private boolean wasRead(Path file) {
        try {
            return !Files.getAttribute(fromHere(file), ACCESSED).equals(NEVER);
        } catch (IOException e) {
            return true;
        }
    }
}
