package io.minos.scenarios.logs.assertion;

import io.minos.checker.history.Recorder;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.os.FileTrees;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives each process of a run a directory for its assertions, and copies them into the history as they appear. These
 * lie in the run directory, which no fault touches, and are deleted in the end. It is thread-safe.
 */
public final class AssertionCollector implements Closeable {
    private static final long POLL_MILLIS = 100;

    /** A store starts its own adapters, and knows nothing of its run but the directory for their logs. */
    private static final List<AssertionCollector> OPEN = new CopyOnWriteArrayList<>();

    private final Path run;
    private final Path directory;
    private final boolean hidesNames;
    private final Map<SdkOutput, Process> outputs = new LinkedHashMap<>();
    private final EmptyFiles emptyFiles = new EmptyFiles();
    private final @Nullable WatchService creations;
    private @Nullable SdkLines lines;
    private @Nullable RuntimeException failure;

    /** Starts a process. */
    public interface Starter {
        TiedProcess start(ProcessBuilder builder) throws IOException;
    }

    private AssertionCollector(Path run) throws IOException {
        this.run = run.toAbsolutePath().normalize();
        directory = Files.createDirectories(directoryIn(this.run));
        // A node may run as another user. It can reach its directory, and cannot list the random names of the others.
        File shared = directory.toFile();
        hidesNames = shared.setReadable(false, false) && shared.setReadable(true, true);
        creations = watchService(directory);
    }

    /** Returns the directory into which the processes of a run write their assertions. */
    public static Path directoryIn(Path run) {
        return run.resolve(".assertions");
    }

    /** Begins to serve the processes whose logs lie in this run directory. */
    public static AssertionCollector open(Path run) throws IOException {
        var collector = new AssertionCollector(run);
        OPEN.add(collector);
        Daemons.start("assertions", collector::follow);
        return collector;
    }

    /** Returns null if the user's inotify limits are used up, in which case polling has to do. */
    private static @Nullable WatchService watchService(Path directory) {
        try {
            return directory.getFileSystem().newWatchService();
        } catch (IOException e) {
            return null;
        }
    }

    private synchronized Path newDirectory() throws IOException {
        Path own = directory.resolve(UUID.randomUUID().toString());
        if (!OPEN.contains(this)) {
            return own; // The run has just ended.
        }
        Files.createDirectories(own).toFile().setWritable(true, !hidesNames);
        try {
            if (creations != null) {
                own.register(creations, StandardWatchEventKinds.ENTRY_CREATE);
            }
        } catch (IOException e) {
            // Polling finds the files too.
        }
        return own;
    }

    /** Starts a process, whose assertions are collected if its log belongs to a run. */
    public static TiedProcess start(ProcessBuilder builder, Path log, Starter starter) throws IOException {
        Path absolute = log.toAbsolutePath().normalize();
        for (AssertionCollector collector : OPEN) {
            if (absolute.startsWith(collector.run)) {
                var output = new SdkOutput(
                        collector.newDirectory(),
                        collector.run.relativize(absolute).toString(),
                        builder.command());
                builder.environment().putAll(output.variables());
                TiedProcess process = starter.start(builder);
                collector.add(output, process.root());
                return process;
            }
        }
        return starter.start(builder);
    }

    private synchronized void add(SdkOutput output, Process process) {
        outputs.put(output, process);
        if (lines != null) {
            output.read(lines); // The file may have appeared already.
        }
    }

    /** Records in this history from now on. */
    public synchronized void recordIn(Recorder recorder) {
        lines = new SdkLines(recorder);
    }

    /** Records all that has been written, and then nothing until {@link #recordIn} names another history. */
    public synchronized void stopRecording() {
        if (lines == null) {
            return;
        }
        SdkLines to = lines;
        collect();
        lines = null;
        if (failure != null) {
            throw new IllegalStateException("the assertions could not be recorded: " + failure.getMessage(), failure);
        }
        outputs.keySet().forEach(running -> running.conclude(to, emptyFiles, false));
        emptyFiles.report(to);
    }

    private synchronized void collect() {
        SdkLines to = lines;
        if (to == null || failure != null) {
            return;
        }
        try {
            outputs.entrySet().removeIf(output -> {
                boolean ended = !output.getValue().isAlive();
                output.getKey().read(to);
                if (ended) {
                    output.getKey().conclude(to, emptyFiles, output.getValue().exitValue() == 0);
                    output.getKey().delete();
                }
                return ended;
            });
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private void follow() {
        try {
            while (OPEN.contains(this)) {
                awaitFile();
                collect();
            }
        } catch (InterruptedException | ClosedWatchServiceException closed) {
            // The run is over.
        }
    }

    private void awaitFile() throws InterruptedException {
        if (creations == null) {
            Thread.sleep(POLL_MILLIS);
            return;
        }
        WatchKey key = creations.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (key != null) {
            key.pollEvents();
            key.reset();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        lines = null;
        if (OPEN.remove(this)) {
            try (creations) {
                FileTrees.delete(directory);
            }
        }
    }
}
