package io.minos.nemesis.process.fault;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cgroup with a memory limit, which Minos has made for the processes of one node. Memory stays charged to the cgroup
 * in which it was taken, so the limit applies to what they take from now on. The script that holds the cgroup removes
 * it when Minos is gone.
 */
public record MemoryCgroup(Host host, Held held) {

    private static final String LIMIT = ShellScripts.read(MemoryCgroup.class, "limit-memory.sh");
    private static final String LIFT = ShellScripts.read(MemoryCgroup.class, "lift-memory-limit.sh");
    /** In a session of its own, the script outlives a SIGKILL of Minos's whole process group. */
    private static final Host DETACHED = new Host(List.of("setsid"), false);

    /**
     * What the kernel has counted in the cgroup.
     *
     * @param reclaims how often an allocation has met the limit, so that the kernel had to reclaim memory
     */
    public record Counts(long reclaims, long oomKills) {}

    /** @param bytes how much more memory the processes may take, apart from files in a tmpfs */
    public static MemoryCgroup around(NodeThreads node, long bytes) throws IOException {
        String[] arguments = Stream.concat(Stream.of(bytes), node.pids().stream())
                .map(String::valueOf)
                .toArray(String[]::new);
        return new MemoryCgroup(
                node.host(),
                Held.on(node.host().equals(Host.HERE) ? DETACHED : node.host(), LIMIT, "leave", arguments));
    }

    /** Returns why the host allows no such cgroup, and what to do. */
    public static Optional<String> missing(Host host) throws IOException {
        String refusal = host.run("(\n" + LIMIT + "\nleave\n) 2>&1 >/dev/null; exit 0", "0")
                .strip();
        return refusal.isEmpty()
                ? Optional.empty()
                : Optional.of("needs root or a delegated memory controller, to make a cgroup for the node: " + refusal);
    }

    /** Lifts the limit, removes the cgroup, and returns its counts. */
    public Counts lift() throws IOException {
        try {
            List<String> counts = host.run(LIFT, held.said().get(0), held.said().get(1))
                    .lines()
                    .toList();
            if (counts.size() != 2 || !counts.stream().allMatch(count -> count.matches("\\d{1,18}"))) {
                throw new IOException("the kernel does not count the OOM kills of a cgroup; Linux 4.13 and later do");
            }
            return new Counts(Long.parseLong(counts.get(0)), Long.parseLong(counts.get(1)));
        } finally {
            held.letGo();
        }
    }
}
