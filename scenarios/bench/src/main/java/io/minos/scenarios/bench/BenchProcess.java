package io.minos.scenarios.bench;

import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A command that a benchmark has started. Closing it leaves none of its processes behind. */
public final class BenchProcess implements AutoCloseable {
    private static final int TAIL_BYTES = 2_000;

    private final Process process;
    private final Path log;
    private final Duration grace;
    /** Nodes outlive a JVM that is killed, and cannot be found from the launcher then. */
    private final Set<ProcessHandle> descendants = new HashSet<>();

    /**
     * @param log where its output is appended
     * @param grace how long it has after SIGTERM, until SIGKILL
     */
    public BenchProcess(List<String> command, Map<String, String> environment, Path log, Duration grace)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().remove("MINOS_MUTANT"); // A control must not inherit a bug.
        builder.environment().putAll(environment);
        process = builder.start();
        process.getOutputStream().close();
        this.log = log;
        this.grace = grace;
    }

    /** Waits so long at most, and returns whether it has ended. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        noteDescendants();
        return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    public Process process() {
        return process;
    }

    private void noteDescendants() {
        descendants.removeIf(descendant -> !descendant.isAlive());
        process.descendants().forEach(descendants::add);
    }

    /** Returns its exit code and the last line of its output, once it has ended. */
    public String describeEnd() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(file.length(), TAIL_BYTES)];
            file.seek(file.length() - tail.length);
            file.readFully(tail);
            String line = new String(tail, StandardCharsets.UTF_8)
                    .lines()
                    .filter(text -> !text.isBlank())
                    .reduce((earlier, later) -> later)
                    .map(text -> ": " + text.strip())
                    .orElse("");
            return "it ended with exit code " + process.exitValue() + line;
        }
    }

    @Override
    public void close() {
        noteDescendants();
        process.destroy();
        Waits.unlessInterrupted(() -> process.waitFor(grace.toMillis(), TimeUnit.MILLISECONDS));
        noteDescendants();
        process.destroyForcibly();
        List.copyOf(descendants).forEach(orphan -> orphan.descendants().forEach(descendants::add));
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
