package io.minos.nemesis.disk;

import io.minos.nemesis.process.Debugging;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ProcessTable;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Traces the file system calls of a process and its descendants, and applies an {@link IoRule} to them. That works
 * with any program, and costs it time at every system call. Java cannot call ptrace(2), so the tracer is the script
 * {@code io-tracer.pl}. It ends with the process, with this JVM, or when the one call that it was to hit has returned.
 */
public final class IoTracer implements AutoCloseable {
    /**
     * The first line of a shell script by which Minos prepares a node's files and then executes the store. Until then
     * no call is selected, because a fault in that script would not test the store.
     */
    public static final String START_SCRIPT = "# Minos starts a node.\n";

    private static final long SECONDS_MAX = 10;
    private static final long POLL_MILLIS = 2;
    private static final String MISSING = ShellScripts.read(IoTracer.class, "tracer-missing.sh");

    private final Process tracer;
    private final Path output;
    private IoTrace lastRead = new IoTrace(false, List.of(), Optional.empty(), List.of());
    private long lastReadBytes;

    private IoTracer(Process tracer, Path output) {
        this.tracer = tracer;
        this.output = output;
    }

    /** Returns what the host lacks for tracing, and what to do; empty if it lacks nothing. */
    public static Optional<String> missing(Host host) throws IOException {
        String lack = host.run(MISSING);
        return lack.isEmpty() ? Debugging.missing(host) : Optional.of(lack);
    }

    /**
     * Starts a tracer that waits for {@link #attach}, so that it is ready for a process that is about to start.
     *
     * @param output the file for its {@link IoTrace}, written anew
     */
    public static IoTracer prepare(IoRule rule, Path output) throws IOException {
        Files.createDirectories(output.toAbsolutePath().getParent());
        List<String> command = new ArrayList<>(List.of("perl", "-", "architecture=" + System.getProperty("os.arch")));
        command.add("script=" + START_SCRIPT);
        command.addAll(rule.arguments());
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PERL"));
        builder.environment().put("LC_ALL", "C");
        var prepared = new IoTracer(builder.start(), output);
        try (InputStream script = Objects.requireNonNull(IoTracer.class.getResourceAsStream("io-tracer.pl"))) {
            OutputStream input = prepared.tracer.getOutputStream();
            script.transferTo(input);
            input.write("__DATA__\n".getBytes(StandardCharsets.US_ASCII));
            input.flush();
            return prepared;
        } catch (IOException e) {
            prepared.close();
            throw e;
        }
    }

    /** Starts a tracer and attaches it to a process that runs. */
    public static IoTracer of(long pid, IoRule rule, Path output) throws IOException {
        List<Long> tree = ProcessTable.now().tree(pid);
        IoTracer tracer = prepare(rule, output);
        tracer.attach(Stream.concat(Stream.of(pid), tree.stream()).distinct().toList());
        return tracer;
    }

    /**
     * Returns when these processes are traced, and with them all that they start from now on.
     *
     * @throws IOException if the first of them cannot be traced; the tracer is closed then
     */
    public void attach(List<Long> pids) throws IOException {
        try {
            try (OutputStream input = tracer.getOutputStream()) {
                String line = pids.stream().map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
                input.write(line.getBytes(StandardCharsets.US_ASCII));
            }
            await(IoTrace::attached);
            IoTrace trace = trace();
            if (!trace.attached()) {
                throw new IOException(
                        trace.errors().isEmpty()
                                ? "the tracer does not attach to pid " + pids.get(0)
                                : String.join("; ", trace.errors()));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Waits until the trace shows this or the tracer has ended, also in a thread that was interrupted. */
    private void await(Predicate<IoTrace> shown) {
        boolean interrupted = false;
        Deadline deadline = Deadline.after(Duration.ofSeconds(SECONDS_MAX));
        while (tracer.isAlive() && !shown.test(trace()) && !deadline.hasPassed()) {
            try {
                tracer.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether it still traces. */
    public boolean isAlive() {
        return tracer.isAlive();
    }

    public synchronized IoTrace trace() {
        try {
            long bytes = Files.size(output);
            if (bytes != lastReadBytes) {
                lastRead = IoTrace.read(output);
                lastReadBytes = bytes;
            }
            return lastRead;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the call was hit, by {@link System#nanoTime}. That is Linux's monotonic clock, which the tracer reads. */
    public OptionalLong hitNanos() throws IOException {
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("hit\t"))
                .mapToLong(line -> 1000 * Long.parseLong(line.substring(line.lastIndexOf('\t') + 1)))
                .findFirst();
    }

    /** Hits no further call, so that the trace's hit is final. A frozen process stays frozen until {@link #close}. */
    public void disarm() {
        tracer.toHandle().destroy();
        await(trace -> trace.hit().isPresent());
    }

    /** Lets the process run untraced. */
    @Override
    public void close() {
        disarm();
        tracer.destroyForcibly();
        await(trace -> false);
    }
}
