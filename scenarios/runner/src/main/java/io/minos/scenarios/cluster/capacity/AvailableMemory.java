package io.minos.scenarios.cluster.capacity;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads from Linux how much memory is to be had.
 *
 * @param root the directory that has {@code proc} and {@code sys}
 */
record AvailableMemory(Path root) {
    private static final long KIB = 1 << 10;
    private static final Pattern NUMBER = Pattern.compile("\\s*(\\d{1,18})(?: kB)?");

    /** The names that a version of cgroups has for the same things. */
    private record Controller(String mount, String limit, String usage, String statPrefix) {}

    private static final Controller V1 =
            new Controller("sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.usage_in_bytes", "total_");
    private static final Controller V2 = new Controller("sys/fs/cgroup", "memory.max", "memory.current", "");

    /** Returns the least that the machine and the cgroups of this process leave, or the most if nothing is known. */
    long bytes() {
        OptionalLong machine = number(root.resolve("proc/meminfo"), "MemAvailable:");
        long least = machine.isPresent() ? machine.getAsLong() * KIB : Long.MAX_VALUE;
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (fields.length < 3 || !fields[2].startsWith("/")) continue;
            if (fields[1].isEmpty()) {
                least = Math.min(least, leftIn(V2, fields[2]));
            } else if (List.of(fields[1].split(",", -1)).contains("memory")) {
                least = Math.min(least, leftIn(V1, fields[2]));
            }
        }
        return least;
    }

    /** Any ancestor may have the limit, and a container sees its own group at the mount. The page cache gives way. */
    private long leftIn(Controller controller, String path) {
        long least = Long.MAX_VALUE;
        Path mount = root.resolve(controller.mount());
        for (Path group = mount.resolve(path.substring(1));
                group != null && group.startsWith(mount);
                group = group.getParent()) {
            OptionalLong limit = number(group.resolve(controller.limit()), "");
            if (limit.isEmpty()) continue;
            Path stat = group.resolve("memory.stat");
            long cache = number(stat, controller.statPrefix() + "active_file").orElse(0)
                    + number(stat, controller.statPrefix() + "inactive_file").orElse(0);
            least = Math.min(
                    least,
                    limit.getAsLong()
                            - number(group.resolve(controller.usage()), "").orElse(0)
                            + cache);
        }
        return least;
    }

    /** Returns the memory of a process that no file backs, or 0 if it has ended. */
    long bytesOf(long pid) {
        return number(root.resolve("proc/" + pid + "/status"), "RssAnon:").orElse(0) * KIB;
    }

    /** A cgroup without a limit has a word there, or a number of 19 digits. */
    private static OptionalLong number(Path file, String name) {
        return lines(file).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> NUMBER.matcher(line.substring(name.length())))
                .filter(Matcher::matches)
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .findFirst();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException missing) {
            return List.of();
        }
    }
}
