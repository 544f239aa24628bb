package io.minos.nemesis.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The processes of this machine at one moment, and which of them came of which. A server that a wrapper script starts, or sudo,
 * is not the process that was started, and yet the one that dials, serves, and has to stop.
 */
public final class ProcessTable {
    /** The name of the subreaper whose children are a process that Minos has started, and the daemons of that one. */
    private static final String REAPER = "minos-reaper (";
    /** Field 9 of {@code /proc/PID/stat}, and Linux's flag {@code PF_KTHREAD}. */
    private static final int FLAGS = 6;

    private static final long KERNEL_THREAD = 0x200000;

    private record Row(long pid, long parent, long session) {}

    private final List<Row> rows;

    private ProcessTable(List<Row> rows) {
        this.rows = rows;
    }

    /** Those that run, stopped or not. */
    public static ProcessTable now() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                long pid = Long.parseLong(process.getFileName().toString());
                ProcFs.stat(pid)
                        .filter(ProcFs::runs)
                        .filter(stat -> (Long.parseLong(stat[FLAGS]) & KERNEL_THREAD) == 0)
                        .ifPresent(stat -> rows.add(new Row(pid, Long.parseLong(stat[1]), Long.parseLong(stat[3]))));
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return new ProcessTable(rows);
    }

    List<Long> all() {
        return rows.stream().map(Row::pid).toList();
    }

    /** Returns the process, and after it its session, its daemons and all descendants of these that still run. */
    public List<Long> tree(long root) {
        Optional<Row> first = rows.stream().filter(row -> row.pid() == root).findFirst();
        if (first.isEmpty()) {
            return List.of();
        }
        long reaper = ProcFs.describe(first.get().parent()).startsWith(REAPER)
                ? first.get().parent()
                : -1;
        Set<Long> tree = new LinkedHashSet<>(List.of(root));
        boolean grown = true;
        while (grown) { // A child may stand before its parent.
            grown = false;
            for (Row row : rows) {
                grown |= (row.session() == root || row.parent() == reaper || tree.contains(row.parent()))
                        && tree.add(row.pid());
            }
        }
        return List.copyOf(tree);
    }
}
