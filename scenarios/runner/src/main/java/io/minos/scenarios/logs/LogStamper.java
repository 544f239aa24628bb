package io.minos.scenarios.logs;

import io.minos.format.output.Artifacts;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Notes when a process's log grows, in the file that {@code LogStamps} reads. The process writes to its log directly,
 * and Minos only looks at the size. So a node never waits for Minos, and loses no line if either is killed. Thread-safe.
 */
public final class LogStamper implements AutoCloseable {
    private static final long POLL_MILLIS = 10;
    private static final ScheduledExecutorService POLLER =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("log-stamper"));

    private final Path log;
    private final Future<?> polling;
    private long stampedBytes;
    private boolean closed;

    /** Begins when the process starts. The stamps of a log that has been removed are dropped. */
    public LogStamper(Path log) throws IOException {
        this.log = log;
        if (log.toFile().length() == 0) Files.deleteIfExists(RunLogs.stampsOf(log));
        polling = POLLER.scheduleWithFixedDelay(this::stamp, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void stamp() {
        long bytes = log.toFile().length();
        if (closed || bytes <= stampedBytes) return;
        try {
            Files.writeString(
                    RunLogs.stampsOf(log),
                    bytes + " " + ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            stampedBytes = bytes;
        } catch (IOException e) {
            // A later stamp would be wrong for these lines. Without one, they have only the store's timestamps.
            closed = true;
        }
    }

    /** Stamps the last lines of a process that has ended. */
    @Override
    public synchronized void close() {
        Artifacts.catchUp(log);
        stamp();
        closed = true;
        polling.cancel(false);
    }
}
