package io.minos.nemesis.canary;

import static io.minos.nemesis.canary.Canary.require;

import io.minos.nemesis.clock.Lie;
import io.minos.nemesis.clock.ProcessClocks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.fault.CpuLimit;
import io.minos.nemesis.process.fault.MemoryCgroup;
import io.minos.nemesis.process.fault.ThreadStall;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The canaries of the faults that stall a process, throttle it, or skew its clock. */
final class ProcessCanaries {
    private static final List<String> ECHO = List.of("sh", "-c", "while read -r _; do echo; done");
    /** It computes after its first line of input, for as long as this JVM lives. */
    private static final List<String> BUSY = List.of("sh", "-c", "read -r _; while kill -0 $PPID; do :; done");
    /** After its second line of input, it doubles a text up to 16 MiB. */
    private static final List<String> HUNGRY = List.of(
            "sh",
            "-c",
            "read -r _; echo; read -r _; text=x;"
                    + " while [ ${#text} -lt 16000000 ]; do text=$text$text; done; echo; read -r _");

    private static final long LEAVE_BYTES = 1 << 20;
    private static final Duration KILLED_WITHIN = Duration.ofSeconds(3);
    /** Attaching stops a process too, but only briefly. */
    private static final long STALL_MILLIS = 50;

    private static final int PERCENT = 10;
    private static final Duration THROTTLED_MIN = Duration.ofMillis(150);
    private static final Duration CPU_MIN = Duration.ofMillis(20);
    private static final Duration CPU_MAX = Duration.ofMillis(500);
    private static final long NANOS_PER_MILLI = 1_000_000;
    /** The machine's own clock may be adjusted meanwhile. */
    private static final long CLOCK_ERROR_MILLIS = 2_000;

    private ProcessCanaries() {}

    static void stall() throws IOException {
        try (var process = new CanaryProcess(ECHO)) {
            process.call("");
            // A stall ends when the node has no other thread, for which those of this JVM stand in.
            var node = new NodeThreads(
                    Host.HERE, List.of(process.pid(), ProcessHandle.current().pid()));
            Held tracer = ThreadStall.hold(node, process.pid());
            try {
                require(Deadline.await(CanaryProcess.WITHIN, () -> isTraceStopped(process)), "a thread does not stop");
                process.send("");
                Deadline.pause(STALL_MILLIS);
                require(!process.hasResponse(), "a stalled thread goes on");
            } finally {
                tracer.letGo();
            }
            require(process.awaitResponse(() -> false), "a thread stays stalled");
        }
    }

    private static boolean isTraceStopped(CanaryProcess process) {
        return ProcFs.state(process.pid()).equals(Optional.of('t'));
    }

    /** A busy machine slows a process down too, so the limit must also be seen to hold it back. */
    static void throttle() throws IOException {
        try (var process = new CanaryProcess(BUSY)) {
            CpuLimit limit = CpuLimit.on(new NodeThreads(Host.HERE, List.of(process.pid())), PERCENT, true);
            try {
                process.send("");
                while (!isSlow(limit) || limit.measure("canary").weight() != Evidence.Weight.FOR) {
                    require(limit.used().compareTo(CPU_MAX) < 0, "a throttled process is not slowed down");
                    require(
                            limit.age().compareTo(CanaryProcess.WITHIN) < 0 && Deadline.pause(CPU_MIN.toMillis()),
                            "a throttled process is not seen to run and to wait");
                }
            } finally {
                limit.held().letGo();
            }
            require(limit.held().isRemoved(), "the limit cannot be lifted");
        }
    }

    static void memoryLimit() throws IOException {
        try (var process = new CanaryProcess(HUNGRY)) {
            process.call("");
            var cgroup = MemoryCgroup.around(new NodeThreads(Host.HERE, List.of(process.pid())), LEAVE_BYTES);
            MemoryCgroup.Counts counts;
            try {
                process.send("");
                process.awaitResponse(() -> false);
                require(process.endsWithin(KILLED_WITHIN), "a process takes memory beyond its limit");
            } finally {
                counts = cgroup.lift();
            }
            require(counts.oomKills() > 0, "the kernel does not count an OOM kill");
            require(cgroup.held().isRemoved(), "the cgroup cannot be removed");
        }
    }

    private static boolean isSlow(CpuLimit limit) throws IOException {
        Duration used = limit.used();
        Duration age = limit.age();
        return used.compareTo(CPU_MIN) >= 0
                && age.compareTo(THROTTLED_MIN) >= 0
                && used.multipliedBy(2).compareTo(age) < 0;
    }

    static void clock() throws IOException {
        try (Scratch scratch = Scratch.create();
                var process = new CanaryProcess(clockReader(scratch.directory()))) {
            process.call("");
            var clocks = new ProcessClocks(Host.HERE, process.pid());
            // It has jumped back by a day, and has run twice as fast for the last hour.
            var lie = new Lie(
                    Duration.ofDays(-1),
                    1_000_000,
                    System.currentTimeMillis() * NANOS_PER_MILLI
                            - Duration.ofHours(1).toNanos());
            clocks.tell(lie);
            require(shows(process, lie), "a skewed clock does not show the intended time");
            clocks.restore();
            require(shows(process, new Lie(Duration.ZERO, 0, 0)), "a clock stays skewed");
        }
    }

    private static boolean shows(CanaryProcess process, Lie lie) throws IOException {
        long earliest = lie.told((System.currentTimeMillis() - CLOCK_ERROR_MILLIS) * NANOS_PER_MILLI);
        String millis = process.call("");
        long latest = lie.told((System.currentTimeMillis() + CLOCK_ERROR_MILLIS) * NANOS_PER_MILLI);
        return millis.matches("\\d{1,18}")
                && Long.parseLong(millis) >= earliest / NANOS_PER_MILLI
                && Long.parseLong(millis) <= latest / NANOS_PER_MILLI;
    }

    /** Java is the one program on every machine with Minos that calls {@code clock_gettime} on request. */
    private static List<String> clockReader(Path directory) throws IOException {
        String name = ClockReader.class.getName().replace('.', '/') + ".class";
        Path copy = directory.resolve(name);
        Files.createDirectories(copy.resolveSibling(""));
        try (InputStream bytes = Objects.requireNonNull(ClockReader.class.getResourceAsStream("/" + name))) {
            Files.copy(bytes, copy);
        }
        return JavaCommand.of(
                "-Xint",
                "-Xmx16m",
                "-Xlog:disable",
                "-XX:+UseSerialGC",
                "-cp",
                directory.toString(),
                ClockReader.class.getName());
    }
}
