package io.minos.scenarios.run.ageing;

import io.minos.format.output.Artifacts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies the nodes' data directories into a ZIP archive and back. The archive leaves out the zeros at the end of a
 * file, which are most of a preallocated log, and is not compressed, since processor time is scarcer than space.
 */
final class StateFiles {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final byte[] ZEROS = new byte[CHUNK_BYTES];
    /** An archive may come from elsewhere, so no file gets the bits that set a user or a group. */
    private static final int PERMISSIONS = 0777;

    private static final int OWNER_ONLY = 0700;

    enum Type {
        DIRECTORY,
        FILE,
        HARD_LINK,
        SYMBOLIC_LINK
    }

    /**
     * @param name the node, a slash, and the path in its data directory
     * @param storedBytes how much of the file the archive has; zeros follow
     * @param target of a link
     */
    record Entry(
            String name,
            Type type,
            int mode,
            int uid,
            int gid,
            long modifiedMillis,
            long bytes,
            long storedBytes,
            String target) {}

    /** Says that the files would not be the same in another directory. */
    static final class Unmovable extends IOException {
        private static final long serialVersionUID = 1;

        Unmovable(String why) {
            super(why);
        }
    }

    private StateFiles() {}

    /** Adds the files of nodes that are down to the archive, and returns their entries, parents first. */
    static List<Entry> pack(Map<String, Path> directories, ZipOutputStream archive, long bytesMax) throws IOException {
        List<Entry> entries = new ArrayList<>();
        Map<Object, String> inodes = new HashMap<>();
        long stored = 0;
        for (Map.Entry<String, Path> node : directories.entrySet()) {
            for (Path file : filesOf(node.getValue())) {
                Optional<Entry> entry =
                        describe(node.getKey() + "/" + node.getValue().relativize(file), file, inodes);
                stored += entry.map(Entry::storedBytes).orElse(0L);
                if (stored > bytesMax) throw new IOException("the files take more than " + (bytesMax >> 20) + " MiB");
                if (entry.isPresent() && entry.get().type() == Type.FILE) store(entry.get(), file, archive);
                entry.ifPresent(entries::add);
            }
        }
        return entries;
    }

    private static List<Path> filesOf(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Sockets and pipes hold no data, so they have no entry. */
    private static Optional<Entry> describe(String name, Path file, Map<Object, String> inodes) throws IOException {
        Map<String, Object> stat = Files.readAttributes(file, "unix:*", LinkOption.NOFOLLOW_LINKS);
        Function<String, Object> field = key -> Objects.requireNonNull(stat.get(key));
        Type type = Type.DIRECTORY;
        String target = "";
        if (Files.isSymbolicLink(file)) {
            type = Type.SYMBOLIC_LINK;
            target = Files.readSymbolicLink(file).toString();
            if (leavesNode(name, target)) throw new Unmovable(name + " is a link to " + target);
        } else if (Files.isRegularFile(file)) {
            if (Artifacts.holdsSecret(file)) throw new Unmovable(name + " holds a secret");
            target = Objects.requireNonNullElse(inodes.putIfAbsent(field.apply("fileKey"), name), "");
            type = target.isEmpty() ? Type.FILE : Type.HARD_LINK;
        } else if (!Files.isDirectory(file)) {
            return Optional.empty();
        }
        if (type != Type.SYMBOLIC_LINK && hasExtendedAttributes(file)) {
            throw new Unmovable(name + " has extended attributes");
        }
        return Optional.of(new Entry(
                name,
                type,
                (int) field.apply("mode") & PERMISSIONS,
                (int) field.apply("uid"),
                (int) field.apply("gid"),
                ((FileTime) field.apply("lastModifiedTime")).toMillis(),
                type == Type.FILE ? Files.size(file) : 0,
                type == Type.FILE ? bytesBeforeZeros(file) : 0,
                target));
    }

    private static boolean leavesNode(String link, String target) {
        return !Path.of(link)
                .resolveSibling(target)
                .normalize()
                .startsWith(Path.of(link).getName(0));
    }

    private static boolean hasExtendedAttributes(Path file) {
        try {
            UserDefinedFileAttributeView view = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
            return view != null && !view.list().isEmpty();
        } catch (IOException unsupported) {
            return false;
        }
    }

    private static long bytesBeforeZeros(Path file) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            for (long end = in.length(); end > 0; end -= CHUNK_BYTES) {
                int length = (int) Math.min(CHUNK_BYTES, end);
                in.seek(end - length);
                in.readFully(chunk, 0, length);
                if (!Arrays.equals(chunk, 0, length, ZEROS, 0, length)) return end;
            }
        }
        return 0;
    }

    private static void store(Entry entry, Path file, ZipOutputStream archive) throws IOException {
        archive.putNextEntry(new ZipEntry(entry.name()));
        byte[] chunk = new byte[CHUNK_BYTES];
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            for (long left = entry.storedBytes(); left > 0; left -= CHUNK_BYTES) {
                int length = (int) Math.min(CHUNK_BYTES, left);
                in.readFully(chunk, 0, length);
                archive.write(chunk, 0, length);
            }
        }
    }

    /**
     * Fills the empty data directories of nodes that have not started. All is synced, because a store does not sync
     * its old files again, and a power cut must not take them.
     *
     * @param allocates whether the zeros are written too. A store that has reserved space relies on it when the disk
     *     fills up.
     * @throws IOException if a file does not match its checksum, or would lie outside its node's directory
     */
    static void unpack(List<Entry> entries, ZipFile archive, Map<String, Path> directories, boolean allocates)
            throws IOException {
        for (Entry entry : entries) {
            Path file = place(entry.name(), directories);
            switch (entry.type()) {
                case DIRECTORY -> Files.createDirectories(file);
                case FILE -> restore(entry, archive, Files.createFile(file), allocates);
                case HARD_LINK -> Files.createLink(file, place(entry.target(), directories));
                case SYMBOLIC_LINK -> {
                    if (leavesNode(entry.name(), entry.target())) throw outside(entry.name());
                    Files.createSymbolicLink(file, Path.of(entry.target()));
                }
            }
        }
        for (int i = entries.size() - 1; i >= 0; i--) { // A directory's entries change its time.
            applyAttributes(entries.get(i), place(entries.get(i).name(), directories));
        }
        for (Entry entry : entries) {
            if (entry.type() == Type.DIRECTORY) syncDirectory(place(entry.name(), directories));
        }
        for (Path top : directories.values()) syncDirectory(top);
    }

    private static void syncDirectory(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }

    private static Path place(String name, Map<String, Path> directories) throws IOException {
        String[] parts = name.split("/", 2);
        Path top = directories.get(parts[0]);
        if (top == null || parts.length < 2 || name.indexOf(0) >= 0) throw outside(name);
        Path file = top.resolve(parts[1]);
        if (!file.startsWith(top)
                || !Path.of(parts[1]).normalize().equals(Path.of(parts[1]))
                || Path.of(parts[1]).startsWith("..")) {
            throw outside(name);
        }
        for (Path above = file.getParent(); above != null && above.startsWith(top); above = above.getParent()) {
            if (Files.isSymbolicLink(above)) throw outside(name);
        }
        return file;
    }

    private static IOException outside(String name) {
        return new IOException(name + " lies outside the nodes' data directories");
    }

    private static void restore(Entry entry, ZipFile archive, Path file, boolean allocates) throws IOException {
        ZipEntry stored = archive.getEntry(entry.name());
        if (stored == null || entry.bytes() < entry.storedBytes()) throw new IOException(entry.name() + " is missing");
        byte[] chunk = new byte[CHUNK_BYTES];
        try (var in = new CheckedInputStream(archive.getInputStream(stored), new CRC32());
                var out = new RandomAccessFile(file.toFile(), "rw")) {
            long at = 0;
            for (int read; at < entry.storedBytes() && (read = in.readNBytes(chunk, 0, CHUNK_BYTES)) > 0; at += read) {
                out.write(chunk, 0, read);
            }
            if (at != entry.storedBytes() || in.getChecksum().getValue() != stored.getCrc()) {
                throw new IOException(entry.name() + " does not match its checksum");
            }
            for (; allocates && at < entry.bytes(); at += CHUNK_BYTES) {
                out.write(ZEROS, 0, (int) Math.min(CHUNK_BYTES, entry.bytes() - at));
            }
            out.setLength(entry.bytes());
            out.getFD().sync();
        }
    }

    /** Under root, a store's command may run as another user, who must own the files again. */
    private static void applyAttributes(Entry entry, Path file) throws IOException {
        if (Files.isSymbolicLink(file)) return;
        Files.setLastModifiedTime(file, FileTime.fromMillis(entry.modifiedMillis()));
        Files.setAttribute(
                file, "unix:mode", (entry.mode() & PERMISSIONS) | (entry.type() == Type.DIRECTORY ? OWNER_ONLY : 0));
        if (Files.getAttribute(file, "unix:uid").equals(0) && entry.uid() != 0) {
            Files.setAttribute(file, "unix:gid", entry.gid());
            Files.setAttribute(file, "unix:uid", entry.uid());
        }
    }
}
