package io.minos.nemesis.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * The processes of this machine at one moment, and which of them came of which. A server that a wrapper script starts, or sudo,
 * is not the process that was started, and yet the one that dials, serves, and has to stop.
 */
public final class ProcessTable {
    /**
     * A variable in the environment of a process that was started, with a value that only it has. What comes of it inherits it,
     * and is known by it even after leaving parent and session, as a daemon does.
     */
    public static final String MARK = "MINOS_PROCESS";

    private static final long EXEC_WITHIN_NANOS = 500_000_000;
    /** Fields 9, 22 and 51 of {@code /proc/PID/stat}, and Linux's flag {@code PF_KTHREAD}. */
    private static final int FLAGS = 6;
    private static final int START = 19;
    private static final int ENV_END = 48;
    private static final long KERNEL_THREAD = 0x200000;

    private record Row(long pid, long parent, long session, long startTicks) {}

    private final List<Row> rows;
    private final Map<Long, Optional<String>> marks = new HashMap<>();

    private ProcessTable(List<Row> rows) {
        this.rows = rows;
    }

    /** Those that run, stopped or not. */
    public static ProcessTable now() throws IOException {
        return without(Set.of());
    }

    /**
     * Returns whether a process that has ended may have left others, in its session or with its mark.
     *
     * @param unrelated processes that are known not to have come of it
     */
    public static boolean mayHaveRemains(long root, String mark, long startTicks, Set<Long> unrelated) {
        try {
            ProcessTable table = without(unrelated);
            return table.rows.stream().anyMatch(row -> row.session() == root
                    || (row.startTicks() >= startTicks && table.mark(row.pid()).equals(Optional.of(MARK + "=" + mark))));
        } catch (IOException e) {
            return true;
        }
    }

    private static ProcessTable without(Set<Long> skipped) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                long pid = Long.parseLong(process.getFileName().toString());
                if (skipped.contains(pid)) continue;
                ProcFs.stat(pid).filter(ProcFs::runs).filter(stat -> (Long.parseLong(stat[FLAGS]) & KERNEL_THREAD) == 0)
                        .ifPresent(stat -> rows.add(new Row(pid, Long.parseLong(stat[1]), Long.parseLong(stat[3]),
                                Long.parseLong(stat[START]))));
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return new ProcessTable(rows);
    }

    List<Long> all() {
        return rows.stream().map(Row::pid).toList();
    }

    /** The process and all that came of it and still runs: its children and theirs, its session, and who has its mark. Itself comes first. */
    public List<Long> tree(long root) {
        Set<Long> tree = new LinkedHashSet<>();
        Optional<Row> first = rows.stream().filter(row -> row.pid() == root).findFirst();
        if (first.isPresent()) {
            // An older process cannot descend from it, so its environment need not be read.
            List<Row> younger = rows.stream().filter(row -> row.startTicks() >= first.get().startTicks()).toList();
            tree.add(root);
            Optional<String> mark = mark(root);
            boolean grown = true;
            while (grown) { // a child may stand before its parent
                grown = false;
                for (Row row : younger) {
                    grown |= !tree.contains(row.pid()) && belongs(row, root, mark, tree) && tree.add(row.pid());
                }
            }
        }
        return List.copyOf(tree);
    }

    private boolean belongs(Row row, long root, Optional<String> mark, Set<Long> tree) {
        return row.session() == root || tree.contains(row.parent()) || (mark.isPresent() && mark.equals(mark(row.pid())));
    }

    /** Empty where there is none, and for processes of other users. */
    private Optional<String> mark(long pid) {
        return marks.computeIfAbsent(pid, unknown -> {
            try {
                String environment = environment(pid);
                return Arrays.stream(environment.split("\0")).filter(variable -> variable.startsWith(MARK + "=")).findFirst();
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** While a process executes another program, its environment reads as empty or cut short. Its size in stat tells. */
    private static String environment(long pid) throws IOException {
        long deadline = System.nanoTime() + EXEC_WITHIN_NANOS;
        int emptyInARow = 0;
        while (true) {
            String environment = Files.readString(Path.of("/proc/" + pid + "/environ"), StandardCharsets.ISO_8859_1);
            String[] stat = ProcFs.stat(pid).filter(ProcFs::runs).orElse(new String[0]);
            if (stat.length <= ENV_END || environment.contains(MARK + "=")) {
                return environment;
            }
            long end = Long.parseUnsignedLong(stat[ENV_END]);
            // Some sandboxes never give the size.
            boolean whole = end == 0 ? environment.endsWith("\0") : environment.length() == end - Long.parseUnsignedLong(stat[ENV_END - 1]);
            emptyInARow = whole ? emptyInARow + 1 : 0;
            if (whole && (!environment.isEmpty() || emptyInARow > 2) || System.nanoTime() > deadline) {
                return environment;
            }
            LockSupport.parkNanos(1_000_000);
        }
    }
}
