package io.minos.nemesis.disk.crash;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Formatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A random Python program of file calls, and the facts that POSIX calls durable after it. A fact is durable if a sync
 * has covered it and no call has changed it since. This class shares no code with the model that it tests.
 */
final class FileProgram {
    /** Files change in cells of this many bytes, and each write fills its cells with a number of its own. */
    static final int CELL = 256;

    static final String PRELUDE = """
            import ctypes, mmap, os, sys
            os.chdir(sys.argv[1]); libc = ctypes.CDLL(None); L = ctypes.c_long
            def f(name, flags=0): return os.open(name, os.O_RDWR | flags)
            def d(name): return os.open(name, os.O_RDONLY)
            def at(fd, offset): os.lseek(fd, offset, 0); return fd
            def source(data): fd = f("../source", os.O_CREAT); os.pwrite(fd, data, 0); return fd
            def pipe(data): r, w = os.pipe(); os.write(w, data); return r
            def mapped(name): return mmap.mmap(f(name), 0)
            def address(pages): return L(ctypes.addressof(ctypes.c_char.from_buffer(pages)))
            def unnamed(data): fd = f(".", os.O_TMPFILE); os.write(fd, data); return f"/proc/self/fd/{fd}"
            """;
    private static final int CELLS_MAX = 48;
    private static final int PAGE = 4096 / CELL;

    private static final class Node {
        boolean isDirectory;
        final Map<String, Node> entries = new TreeMap<>();
        final Set<String> unsyncedNames = new HashSet<>();
        int[] cells = {};
        final Set<Integer> syncedCells = new HashSet<>();
        boolean sizeIsSynced;
        int attribute;
        boolean attributeIsSynced;
        /** The size at the last sync of the whole file, or at a later truncation below it. */
        int syncedEnd;
        /** These sizes of a {@code fallocate} lie within unsynced appends. */
        final Set<Integer> allocatedSizes = new HashSet<>();
        /** These cells follow an unsynced truncation in its page. */
        final Set<Integer> truncatedCells = new HashSet<>();
        /** These cells were synced as a range, behind the synced end and before an unsynced append. */
        final Set<Integer> strandedCells = new HashSet<>();

        void resize(int size) {
            sizeIsSynced &= size == cells.length;
            syncedEnd = Math.min(syncedEnd, size);
            for (int cell = size; cell < cells.length && cell % PAGE != 0; cell++) {
                truncatedCells.add(cell);
            }
            syncedCells.removeIf(cell -> cell >= size);
            cells = Arrays.copyOf(cells, size);
        }

        void fill(int from, int to, int value) {
            resize(Math.max(cells.length, to));
            Arrays.fill(cells, from, to, value);
            syncedCells.removeIf(cell -> cell >= from && cell < to);
        }

        void syncCells(int from, int to) {
            for (int cell = from; cell < Math.min(to, cells.length); cell++) {
                syncedCells.add(cell);
                if (cell >= syncedEnd && to < cells.length) strandedCells.add(cell);
            }
        }

        void sync(boolean withAttribute) {
            syncCells(0, cells.length);
            unsyncedNames.clear();
            sizeIsSynced = true;
            syncedEnd = cells.length;
            List.of(allocatedSizes, truncatedCells, strandedCells).forEach(Set::clear);
            attributeIsSynced |= withAttribute;
        }
    }

    private final SplittableRandom random;
    private final List<String> lines = new ArrayList<>();
    private final Node root = new Node();
    /** The files that each path has named, since a crash may undo renames. */
    private final Map<String, Set<Node>> named = new HashMap<>();

    FileProgram(long seed) {
        random = new SplittableRandom(seed);
        root.isDirectory = true;
        create("x", true);
        for (String name : List.of("a", "x/a")) {
            create(name, false);
            write(name);
        }
        syncAll();
        int end = lines.size() + random.nextInt(3, 20);
        while (lines.size() < end) {
            String name = pick("", "", "x/", "y/") + pick("a", "a", "b", "c");
            if (parent(name) == null) {
                addDirectory(name.substring(0, 1));
            } else if (find(name) == null) {
                create(name, false);
            } else {
                switch (random.nextInt(10)) {
                    case 0, 1, 2 -> write(name);
                    case 3, 4 -> changeInPlace(name);
                    case 5, 6 -> move(name, pick("", "x/", "y/") + pick("a", "b", "c"));
                    default -> sync(name);
                }
            }
        }
    }

    String text() {
        return String.join("\n", lines);
    }

    /** Returns whether this program's calls explain a fact on ext4 by a difference that the manual lists. */
    boolean explains(String fact, Object value) {
        String[] words = fact.split(" ");
        if (!(value instanceof Integer number)) return false;
        if (words[1].equals("cells")) {
            return anyFile(
                    words[0],
                    file -> file.allocatedSizes.contains(number)
                            || number >= file.syncedEnd
                                    && file.strandedCells.stream().anyMatch(cell -> cell >= number));
        }
        if (number > 0) return lines.get(number - 1).startsWith("mapped");
        return isStranded(fact) || anyFile(words[0], file -> file.truncatedCells.contains(Integer.valueOf(words[2])));
    }

    /** Returns whether the fact is of a cell that ext4 may lose although POSIX calls it durable. */
    boolean isStranded(String fact) {
        String[] words = fact.split(" ");
        return words.length == 3 && anyFile(words[0], file -> file.strandedCells.contains(Integer.valueOf(words[2])));
    }

    private boolean anyFile(String path, Predicate<Node> condition) {
        return named.getOrDefault(path, Set.of()).stream().anyMatch(condition);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void emit(String format, Object... arguments) {
        lines.add(new Formatter(Locale.ROOT).format(format, arguments).toString());
    }

    private String data(int cells) {
        return "bytes([" + (lines.size() + 1) + "]) * " + cells * CELL;
    }

    private Node parent(String path) {
        return path.length() == 1 ? root : root.entries.get(path.substring(0, 1));
    }

    private Node find(String path) {
        return parent(path).entries.get(path.substring(path.length() - 1));
    }

    private void name(String path, Node node) {
        String name = path.substring(path.length() - 1);
        parent(path).entries.compute(name, (same, old) -> node);
        parent(path).unsyncedNames.add(name);
        noteNames("", root);
    }

    private void noteNames(String prefix, Node directory) {
        directory.entries.forEach((name, node) -> {
            named.computeIfAbsent(prefix + name, path -> new HashSet<>()).add(node);
            noteNames(prefix + name + "/", node);
        });
    }

    private void create(String path, boolean isDirectory) {
        name(path, new Node());
        find(path).isDirectory = isDirectory;
        if (!isDirectory && random.nextInt(6) == 0) {
            emit("os.link(unnamed(%s), '%s', dst_dir_fd=d('.'))", data(3), path);
            find(path).fill(0, 3, lines.size());
        } else {
            emit(isDirectory ? "os.mkdir('%s')" : "f('%s', os.O_CREAT)", path);
        }
    }

    private void addDirectory(String name) {
        if (random.nextBoolean()) {
            create(name, true);
        } else {
            rename(name.equals("x") ? "y" : "x", name);
        }
    }

    private void write(String path) {
        Node file = find(path);
        int from = random.nextBoolean() ? file.cells.length : random.nextInt(CELLS_MAX);
        int cells = random.nextInt(1, 20);
        String flags = pick("0", "0", "0", "0", "0", "0", "os.O_DSYNC", "os.O_SYNC");
        emit(
                pick(
                        "os.pwrite(%s, %s, %d)",
                        "os.writev(at(%1$s, %3$d), [%2$s])",
                        "os.sendfile(at(%1$s, %3$d), source(%2$s), 0, %4$d)",
                        "assert libc.copy_file_range(source(%2$s), None, %1$s, ctypes.byref(L(%3$d)), L(%4$d), 0) == %4$d",
                        "os.splice(pipe(%2$s), %1$s, %4$d, None, %3$d)"),
                "f('" + path + "', " + flags + ")",
                data(cells),
                from * CELL,
                cells * CELL);
        file.fill(from, from + cells, lines.size());
        if (!flags.equals("0")) {
            file.syncCells(from, from + cells);
        }
    }

    private void changeInPlace(String path) {
        Node file = find(path);
        int size = random.nextInt(1, CELLS_MAX);
        int from = random.nextInt(Math.max(1, file.cells.length));
        int to = Math.min(file.cells.length, from + size);
        switch (random.nextInt(from < to ? 7 : 4)) {
            case 0 -> {
                emit(pick("os.truncate('%s', %d)", "os.ftruncate(f('%s'), %d)"), path, size * CELL);
                file.resize(size);
            }
            case 1 -> {
                emit("f('%s', os.O_TRUNC)", path);
                file.resize(0);
            }
            case 2 -> {
                emit("os.posix_fallocate(f('%s'), 0, %d)", path, size * CELL);
                if (size > file.syncedEnd && size < file.cells.length) file.allocatedSizes.add(size);
                file.resize(Math.max(size, file.cells.length));
            }
            case 3 -> {
                file.attribute = file.attribute > 0 && random.nextBoolean() ? 0 : lines.size();
                file.attributeIsSynced = false;
                emit(
                        file.attribute > 0
                                ? "os.setxattr(%s('%s'), 'user.k', b'%d')"
                                : "os.removexattr(%s('%s'), 'user.k')",
                        pick("f", "str"),
                        path,
                        file.attribute);
            }
            case 4 -> {
                emit("libc.fallocate(f('%s'), 3, L(%d), L(%d))", path, from * CELL, (to - from) * CELL);
                file.fill(from, to, 0);
            }
            default -> {
                emit("mapped('%s')[%d:%d] = %s", path, from * CELL, to * CELL, data(to - from));
                file.fill(from, to, lines.size());
            }
        }
    }

    private void move(String from, String to) {
        Node file = find(from);
        if (parent(to) == null || file.equals(find(to))) {
            emit("os.remove('%s')", from);
            name(from, null);
        } else if (random.nextInt(4) > 0) {
            rename(from, to);
        } else if (find(to) == null) {
            emit("os.link('%s', '%s')", from, to);
            name(to, file);
        } else {
            emit("libc.renameat2(-100, b'%s', -100, b'%s', 2)", from, to);
            name(from, find(to));
            name(to, file);
        }
    }

    private void rename(String from, String to) {
        emit("os.rename('%s', '%s')", from, to);
        name(to, find(from));
        name(from, null);
    }

    private void sync(String path) {
        Node file = find(path);
        switch (random.nextInt(file.cells.length > 0 ? 14 : 11)) {
            case 0, 1, 2, 3, 4, 5 -> {
                boolean whole = random.nextBoolean();
                emit("os.%s(f('%s'))", whole ? "fsync" : "fdatasync", path);
                file.sync(whole);
            }
            case 6, 7 -> {
                emit("os.fsync(d('%s.'))", path.substring(0, path.length() - 1));
                parent(path).sync(true);
            }
            case 8 -> syncAll();
            // These calls save nothing.
            case 9, 10 ->
                emit(
                        pick(
                                "libc.fsync(os.open('%s', os.O_PATH))",
                                "libc.syncfs(d('/proc'))",
                                "libc.syncfs(os.open('%s', os.O_PATH))",
                                "libc.sync_file_range(f('%s'), L(0), L(0), 7)"),
                        path);
            case 11 ->
                emit(
                        "m = mapped('%s'); libc.msync(%s)",
                        path, pick("address(m), 1, 1", "address(m), 1, 5", "L(address(m).value + 8), 1, 4"));
            default -> {
                int from = random.nextInt(file.cells.length) / PAGE * PAGE;
                emit("mapped('%s').flush(%d, 1)", path, from * CELL);
                file.syncCells(from, from + PAGE);
            }
        }
    }

    private void syncAll() {
        emit("libc.syncfs(d('.'))");
        syncTree(root);
    }

    private static void syncTree(Node node) {
        node.sync(true);
        node.entries.values().forEach(FileProgram::syncTree);
    }

    /** Returns the durable facts, in the form of {@link Ext4AgreementTest#facts}; null stands for an absent fact. */
    Map<String, Object> durable() {
        Map<String, Object> facts = new HashMap<>();
        addDurable("", root, facts);
        return facts;
    }

    private static void addDurable(String prefix, Node directory, Map<String, Object> facts) {
        for (String name : List.of("a", "b", "c", "x", "y")) {
            if (directory.unsyncedNames.contains(name)) {
                continue;
            }
            Node node = directory.entries.get(name);
            String path = prefix + name;
            facts.put(path, node == null ? null : "exists");
            if (node != null && node.isDirectory) {
                addDurable(path + "/", node, facts);
            } else if (node != null) {
                node.syncedCells.forEach(cell -> facts.put(path + " cell " + cell, node.cells[cell]));
                if (node.sizeIsSynced) {
                    facts.put(path + " cells", node.cells.length);
                }
                if (node.attributeIsSynced) {
                    facts.put(path + " attribute", Integer.toString(node.attribute));
                }
            }
        }
    }
}
