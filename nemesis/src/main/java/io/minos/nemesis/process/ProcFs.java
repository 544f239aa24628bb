package io.minos.nemesis.process;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The state of processes, from {@code /proc} (proc(5)). */
public final class ProcFs {
    /** The line has a short name and 51 numbers of at most 20 digits. */
    private static final int STAT_BYTES_MAX = 2048;

    private ProcFs() {}

    /**
     * The state letter of {@code /proc/PID/stat}: {@code R} running, {@code S} sleeping, {@code T} stopped, {@code Z} dead but
     * not yet waited for …; empty when there is no such process.
     */
    public static Optional<Character> state(long pid) {
        return stat(pid).map(fields -> fields[0].charAt(0));
    }

    /** When the process began, in ticks since the machine did; tells it from a later one of the same pid. */
    public static Optional<Long> startTicks(long pid) {
        return stat(pid).map(fields -> Long.parseLong(fields[19]));
    }

    /** The fields of {@code /proc/PID/stat} from the state on: state, parent, process group, session … */
    static Optional<String[]> stat(long pid) {
        // This runs for every process of the machine, and Files.readString makes twice as many system calls.
        try (var file = new FileInputStream("/proc/" + pid + "/stat")) {
            byte[] line = new byte[STAT_BYTES_MAX];
            String stat = new String(line, 0, file.read(line), StandardCharsets.ISO_8859_1);
            // The command's name is in parentheses and may hold anything, so the state is what follows the last of them.
            return Optional.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        } catch (IOException | IndexOutOfBoundsException e) {
            // There is no such process, or it ended while its file was read.
            return Optional.empty();
        }
    }

    /** As {@link ProcessHandle#descendants}, which reads every process of the machine, but quick if there are none. */
    public static List<ProcessHandle> descendants(ProcessHandle root) {
        String[] threads = new File("/proc/" + root.pid() + "/task").list();
        return threads != null && Stream.of(threads).allMatch(thread -> isChildless(root.pid(), thread)) ? List.of()
                : root.descendants().toList();
    }

    private static boolean isChildless(long pid, String thread) {
        try (var children = new FileInputStream("/proc/" + pid + "/task/" + thread + "/children")) {
            return children.read() < 0;
        } catch (IOException endedOrUnsupported) {
            return false;
        }
    }

    /** Returns the size of this machine's pages, which on ARM64 is 4, 16 or 64 KiB. */
    public static int pageBytes() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/smaps"), StandardCharsets.ISO_8859_1)) {
            String line = lines.filter(any -> any.startsWith("KernelPageSize:")).findFirst()
                    .orElseThrow(() -> new IOException("/proc/self/smaps does not have the size of a page"));
            return 1024 * Integer.parseInt(line.replaceAll("\\D", ""));
        }
    }

    /** Whether the process runs, stopped or not. */
    public static boolean alive(long pid) {
        return stat(pid).filter(ProcFs::runs).isPresent();
    }

    static boolean runs(String[] stat) {
        return !stat[0].equals("Z") && !stat[0].equals("X");
    }

    /** Whether its open files can be looked at, and with them whose connections it has: not those of another user, unless we are root. */
    public static boolean isOpen(long pid) {
        return Files.isReadable(Path.of("/proc/" + pid + "/fd"));
    }

    /** For a person: {@code etcd (pid 4711)}. */
    public static String describe(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/comm")).strip() + " (pid " + pid + ")";
        } catch (IOException e) {
            return "pid " + pid;
        }
    }
}
