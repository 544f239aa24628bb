package io.minos.nemesis.disk;

import io.minos.nemesis.process.Debugging;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import io.minos.nemesis.process.Signal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The calls by which a process gets its writes onto the disk, led through strace(1), which can hold them up or have them fail. That works with any program, and costs it
 * time at every other call too. Ends with the process.
 */
public final class TracedSyncs implements AutoCloseable {
    private static final String CALLS = "fsync,fdatasync,msync,syncfs";
    private static final long SECONDS_MAX = 10;
    private static final long LOOK_MILLIS = 10;
    /** How strace ends the line of a call: {@code 4711 fdatasync(9) = 0 (DELAYED) <0.020311>}. One that another thread's interrupted has two lines, and the second ends so. */
    private static final Pattern ENDED = Pattern.compile("= .*<(\\d+\\.\\d+)>$");
    /** The same of one that was tampered with. One that had begun before is not. */
    private static final Pattern HARMED = Pattern.compile("\\((?:DELAYED|INJECTED)\\) <(\\d+\\.\\d+)>$");

    private final long pid;
    private final Process strace;
    private final Path calls;
    private final Pattern counted;

    private TracedSyncs(long pid, Process strace, Path calls, Pattern counted) {
        this.pid = pid;
        this.strace = strace;
        this.calls = calls;
        this.counted = counted;
    }

    /** What this machine lacks for it, and what to do; empty: nothing. */
    public static Optional<String> missing() {
        return HostNeed.missingHere(TracedSyncs::missing);
    }

    /** The same for the host of the process. */
    public static Optional<String> missing(Host host) throws IOException {
        String lack = host.run("""
                command -v strace >/dev/null || { echo 'needs strace: apt install strace'; exit 0; }
                refusal=$(strace -o /dev/null true 2>&1) || echo "needs the right to trace processes: $refusal"
                """);
        return lack.isEmpty() ? Debugging.missing(host) : Optional.of(lack.replace("\n", "; "));
    }

    /**
     * Of this process and all that came of it; returns when it is so.
     *
     * @param tampering as strace's {@code inject} has it: {@code delay_enter=20000}, {@code error=EIO}; empty: they are only watched
     * @param calls a file for them, written anew
     * @throws IOException it cannot be traced; the message is strace's
     */
    public static TracedSyncs of(long pid, String tampering, Path calls) throws IOException {
        Files.createDirectories(calls.toAbsolutePath().getParent());
        List<String> command = new ArrayList<>(List.of("strace", "-f", "-qq", "-T", "-e", "signal=none", "-e", "trace=" + CALLS, "-o", calls.toString()));
        if (!tampering.isEmpty()) {
            command.addAll(List.of("-e", "inject=" + CALLS + ":" + tampering));
        }
        ProcessTable.now().tree(pid).forEach(each -> command.addAll(List.of("-p", Long.toString(each))));
        Process strace = new ProcessBuilder(command).redirectErrorStream(true).redirectInput(Path.of("/dev/null").toFile()).start();
        TracedSyncs traced = new TracedSyncs(pid, strace, calls, tampering.isEmpty() ? ENDED : HARMED);
        try {
            traced.awaitAttached();
            return traced;
        } catch (IOException e) {
            traced.close();
            throw e;
        }
    }

    private void awaitAttached() throws IOException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
        while (ProcFs.tracer(pid) != strace.pid()) {
            if (!strace.isAlive()) {
                throw new IOException(new String(strace.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
            }
            if (System.nanoTime() - endNanos > 0 || !pause()) {
                throw new IOException("strace does not attach to pid " + pid);
            }
        }
    }

    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether it goes on: not when the process has ended. */
    public boolean isAlive() {
        return strace.isAlive();
    }

    /** How long each took that has ended so far; where they are tampered with, those that were. */
    public List<Duration> took() {
        try (Stream<String> lines = Files.lines(calls)) {
            return lines.map(counted::matcher).filter(Matcher::find).map(ended -> Duration.ofNanos(new BigDecimal(ended.group(1)).movePointRight(9).longValue())).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Leaves the process to itself. */
    @Override
    public void close() throws IOException {
        strace.destroy();
        try {
            if (!strace.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                strace.destroyForcibly().waitFor();
                Signal.CONT.send(pid); // what a killed tracer held may stay stopped
            }
        } catch (InterruptedException e) {
            strace.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
