package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All files of a data directory at one moment, except sockets and pipes.
 *
 * @param files by relative path, so a directory precedes its entries; the data directory's own path is empty
 */
record DiskImage(NavigableMap<String, Entry> files) {
    /**
     * @param content the same object for all hard links of a file
     * @param extended as {@link ExtendedAttributes} has them
     */
    record Entry(long inode, FileAttributes attributes, Sectors content, Map<String, String> extended) {
        boolean is(int type) {
            return attributes.type() == type;
        }
    }

    /** Reads the files of a node that is down. Their permissions are the same afterwards. */
    static DiskImage read(Path directory) throws IOException {
        NavigableMap<String, Entry> files = new TreeMap<>();
        if (!Files.notExists(directory, LinkOption.NOFOLLOW_LINKS)) {
            read(directory, directory, files);
        }
        return new DiskImage(files);
    }

    private static void read(Path directory, Path file, Map<String, Entry> files) throws IOException {
        String name = directory.relativize(file).toString();
        if (file.toString().indexOf(0xfffd) >= 0) {
            throw new IOException("the name " + name + " is not in the locale's encoding");
        }
        Map<String, Object> stat = Files.readAttributes(file, "unix:ino,mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
        Function<String, Number> field = key -> (Number) Objects.requireNonNull(stat.get(key));
        var attributes = new FileAttributes(
                field.apply("mode").intValue(),
                field.apply("uid").intValue(),
                field.apply("gid").intValue(),
                Files.isSymbolicLink(file) ? Files.readSymbolicLink(file).toString() : "");
        boolean regular = attributes.type() == FileAttributes.REGULAR;
        if (!regular
                && attributes.type() != FileAttributes.DIRECTORY
                && attributes.target().isEmpty()) {
            return;
        }
        OwnerAccess access = OwnerAccess.toRead(file);
        try {
            files.put(
                    name,
                    new Entry(
                            field.apply("ino").longValue(),
                            attributes,
                            regular ? Sectors.read(file) : new Sectors(),
                            ExtendedAttributes.read(file)));
            for (Path entry : entries(file)) {
                read(directory, entry, files);
            }
        } finally {
            access.withdraw();
        }
    }

    private static List<Path> entries(Path file) throws IOException {
        if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(file)) {
            return all.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void deleteEntries(Path directory) throws IOException {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            OwnerAccess.toChange(directory);
        }
        for (Path entry : entries(directory)) {
            delete(entry);
        }
    }

    private static void delete(Path tree) throws IOException {
        deleteEntries(tree);
        Files.deleteIfExists(tree);
    }

    /** Returns the image with the permissions and owners that its files have in another one. */
    DiskImage withAttributesOf(DiskImage other) {
        NavigableMap<String, Entry> changed = new TreeMap<>(files);
        changed.replaceAll((path, file) -> {
            Entry later = other.files.getOrDefault(path, file);
            return later.is(file.attributes().type()) && !file.is(FileAttributes.SYMBOLIC_LINK)
                    ? new Entry(file.inode(), later.attributes(), file.content(), file.extended())
                    : file;
        });
        return new DiskImage(changed);
    }

    /**
     * Returns the most space that {@link #writeOver} can need beyond what the old image takes.
     *
     * @param blockBytes how much the file system allocates at once, which for a tmpfs is a page
     */
    long bytesBeyond(DiskImage old, long blockBytes) {
        Map<Long, Sectors> existing = new HashMap<>();
        old.files.values().forEach(file -> existing.put(file.inode(), file.content()));
        return files.values().stream()
                        .mapToLong(file -> {
                            Sectors before = existing.getOrDefault(file.inode(), new Sectors());
                            return file
                                    .content()
                                    .differenceFrom(before)
                                    .tailMap((before.size() + Sectors.BYTES - 1) / Sectors.BYTES)
                                    .keySet()
                                    .stream()
                                    .map(sector -> sector * Sectors.BYTES / blockBytes)
                                    .distinct()
                                    .count();
                        })
                        .sum()
                * blockBytes;
    }

    /** Replaces whatever the directory holds. The directory itself stays, since a container engine may mount it. */
    void write(Path directory) throws IOException {
        deleteEntries(directory);
        writeOver(new DiskImage(new TreeMap<>()), directory);
    }

    /** Changes a directory that holds the old image. Files that both have keep their inodes and their blocks. */
    void writeOver(DiskImage old, Path directory) throws IOException {
        Path aside =
                Files.createTempDirectory(Files.createDirectories(directory).getParent(), "moved-");
        for (String path : old.files.keySet()) {
            if (old.hasDirectory(path)) {
                OwnerAccess.toChange(directory.resolve(path)); // Those that stay get their permissions below.
            }
        }
        Map<Long, Entry> moved = new HashMap<>();
        for (Map.Entry<String, Entry> named : old.files.descendingMap().entrySet()) {
            Entry file = named.getValue();
            if (file.is(FileAttributes.REGULAR) && moved.putIfAbsent(file.inode(), file) == null) {
                Files.move(directory.resolve(named.getKey()), aside.resolve(Long.toString(file.inode())));
            } else if (!file.is(FileAttributes.DIRECTORY) || !hasDirectory(named.getKey())) {
                delete(directory.resolve(named.getKey()));
            }
        }
        Map<Sectors, Path> written = new HashMap<>();
        for (Map.Entry<String, Entry> named : files.entrySet()) {
            Entry file = named.getValue();
            Path path = directory.resolve(named.getKey());
            Path first = written.putIfAbsent(file.content(), path);
            if (file.is(FileAttributes.DIRECTORY)) {
                Files.createDirectories(path);
            } else if (file.is(FileAttributes.SYMBOLIC_LINK)) {
                Files.createSymbolicLink(path, Path.of(file.attributes().target()));
            } else if (first != null) {
                Files.createLink(path, first);
            } else {
                writeFile(file.content(), path, moved.remove(file.inode()), aside);
            }
        }
        for (Map.Entry<String, Entry> named : files.descendingMap().entrySet()) {
            OwnerAccess.toRead(directory.resolve(named.getKey()));
            ExtendedAttributes.write(
                    directory.resolve(named.getKey()), named.getValue().extended());
            named.getValue().attributes().applyTo(directory.resolve(named.getKey()));
        }
        delete(aside);
    }

    private boolean hasDirectory(String path) {
        return files.containsKey(path) && files.get(path).is(FileAttributes.DIRECTORY);
    }

    private static void writeFile(Sectors content, Path path, @Nullable Entry old, Path aside) throws IOException {
        if (old == null) {
            content.write(path, new Sectors());
            return;
        }
        Files.move(aside.resolve(Long.toString(old.inode())), path);
        if (!content.isSameAs(old.content())) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            content.write(path, old.content());
        }
    }
}
