package io.minos.nemesis.clock;

import io.minos.nemesis.process.Debugging;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The wall clock as one process and its children see it. Their {@link Vdso} is changed as a debugger sets a breakpoint, which Linux allows whoever may debug them; the
 * process stands still for some milliseconds meanwhile. No other process notices, and neither does the clock by which time-outs go.
 */
public final class ProcessClocks {
    private static final String READ = ShellScripts.read(ProcessClocks.class, "read-vdso.sh");
    private static final String WRITE = ShellScripts.read(ProcessClocks.class, "write-vdso.sh");
    private static final String LISTENER = ShellScripts.read(ProcessClocks.class, "listener.sh");

    private final Host machine;
    private final long pid;
    /** Each process that was seen, with the address of its vDSO. */
    private final Set<String> processes = new LinkedHashSet<>();

    private final Vdso vdso;
    /** Where each begins. */
    private final Map<String, Integer> functions = new LinkedHashMap<>();

    /** Returns what the host of the process lacks, and what to do. */
    public static Optional<String> missing(Host host) throws IOException {
        String system = host.run("uname -sm");
        return system.matches("Linux (x86_64|aarch64)")
                ? HostNeed.programs("dd", "od", "grep").and(Debugging::missing).missing(host)
                : Optional.of("needs Linux on x86-64 or ARM64, and not " + system);
    }

    /** @throws IOException its clock cannot be changed; the message is for people */
    public ProcessClocks(Host machine, long pid) throws IOException {
        this.machine = machine;
        this.pid = pid;
        List<String> lines = machine.run(READ, Long.toString(pid)).lines().toList();
        processes.addAll(lines.stream().filter(line -> line.contains(":")).toList());
        String image = String.join(
                        "", lines.stream().filter(line -> !line.contains(":")).toList())
                .replace(" ", "");
        if (image.isEmpty()) {
            throw new IOException(
                    processes.isEmpty()
                            ? "there is no process " + pid + " with a vDSO"
                            : "the memory of process " + pid + " cannot be read");
        }
        vdso = new Vdso(HexFormat.of().parseHex(image));
        for (String function : vdso.code().functions()) {
            functions.put(function, vdso.function(function));
        }
    }

    /** From now on they see this. */
    public void tell(Lie lie) throws IOException {
        write(changes(lie));
    }

    /** Returns the pid of the process that listens on a TCP port, if its memory shows that it sees this. */
    public OptionalLong serverTelling(Lie lie) throws IOException {
        String listener = machine.run(LISTENER, processes.toArray(String[]::new));
        if (listener.isEmpty()) {
            return OptionalLong.empty();
        }
        var server = new ProcessClocks(machine, Long.parseLong(listener));
        boolean tells = changes(lie).entrySet().stream()
                .allMatch(change ->
                        Arrays.equals(server.vdso.bytes(change.getKey(), change.getValue().length), change.getValue()));
        return tells ? OptionalLong.of(server.pid) : OptionalLong.empty();
    }

    private Map<Integer, byte[]> changes(Lie lie) throws IOException {
        int room = vdso.room();
        LyingCode code = vdso.code();
        Map<Integer, byte[]> changes = new LinkedHashMap<>(Map.of(room, code.telling(lie)));
        functions.forEach((function, start) -> changes.put(start, code.jump(start, room + code.offset(function))));
        return changes;
    }

    /** They see what they saw when this was made. What {@link #tell} added stays, as a thread may still be there. */
    public void restore() throws IOException {
        Map<Integer, byte[]> changes = new LinkedHashMap<>();
        functions
                .values()
                .forEach(start ->
                        changes.put(start, vdso.bytes(start, vdso.code().jumpBytes())));
        write(changes);
    }

    /** A process that was forked before its parent was changed has a copy of the earlier vDSO. */
    private void write(Map<Integer, byte[]> changes) throws IOException {
        write(changes, List.copyOf(processes));
        write(
                changes,
                machine.run(READ, Long.toString(pid))
                        .lines()
                        .filter(line -> line.contains(":") && processes.add(line))
                        .toList());
    }

    private void write(Map<Integer, byte[]> changes, List<String> to) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                String.join(" ", to),
                functions.values().stream().map(String::valueOf).collect(Collectors.joining(" "))));
        changes.forEach((place, bytes) -> arguments.addAll(List.of(Integer.toString(place), octal(bytes))));
        machine.run(Duration.ofSeconds(10L + to.size()), WRITE, arguments.toArray(String[]::new));
    }

    private static String octal(byte[] bytes) {
        var text = new StringBuilder();
        for (byte one : bytes) {
            text.append(String.format("\\0%03o", one & 0xff));
        }
        return text.toString();
    }
}
