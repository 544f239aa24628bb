package io.minos.scenarios.internal.assertion;

import io.minos.checker.history.Recorder;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.process.TiedProcess;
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
 * Gives each process of a run a file for its assertions, and copies them into the history as they appear. The files lie
 * in the run directory, which no fault touches, and are deleted in the end. It is thread-safe.
 */
public final class AssertionCollector implements Closeable {
    private static final String VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";
    private static final long POLL_MILLIS = 100;

    /** A store starts its own adapters, and knows nothing of its run but the directory for their logs. */
    private static final List<AssertionCollector> OPEN = new CopyOnWriteArrayList<>();

    private final Path run;
    private final Path directory;
    private final Map<SdkOutput, Process> outputs = new LinkedHashMap<>();
    private final @Nullable WatchService creations;
    private @Nullable SdkLines lines;
    private @Nullable RuntimeException failure;

    /** Starts a process. */
    public interface Starter {
        TiedProcess start(ProcessBuilder builder) throws IOException;
    }

    private AssertionCollector(Path run) throws IOException {
        this.run = run.toAbsolutePath().normalize();
        directory = Files.createDirectories(this.run.resolve(".assertions"));
        // A node may run as another user. It can create its file, and cannot list the random names of the others.
        File shared = directory.toFile();
        if (shared.setReadable(false, false) && shared.setReadable(true, true)) {
            shared.setWritable(true, false);
        }
        creations = watch(directory);
    }

    /** Begins to serve the processes whose logs lie in this run directory. */
    public static AssertionCollector open(Path run) throws IOException {
        var collector = new AssertionCollector(run);
        OPEN.add(collector);
        Daemons.start("assertions", collector::follow);
        return collector;
    }

    /** Returns null if the user's inotify limits are used up, in which case polling has to do. */
    private static @Nullable WatchService watch(Path directory) throws IOException {
        WatchService service = null;
        try {
            service = directory.getFileSystem().newWatchService();
            directory.register(service, StandardWatchEventKinds.ENTRY_CREATE);
            return service;
        } catch (IOException e) {
            if (service != null) {
                service.close();
            }
            return null;
        }
    }

    /** Starts a process, whose assertions are collected if its log belongs to a run. */
    public static TiedProcess start(ProcessBuilder builder, Path log, Starter starter) throws IOException {
        Path absolute = log.toAbsolutePath().normalize();
        for (AssertionCollector collector : OPEN) {
            if (absolute.startsWith(collector.run)) {
                Path file = collector.directory.resolve(UUID.randomUUID() + ".jsonl");
                builder.environment().put(VARIABLE, file.toString());
                TiedProcess process = starter.start(builder);
                collector.add(new SdkOutput(file, collector.run.relativize(absolute).toString()), process.root());
                return process;
            }
        }
        return starter.start(builder);
    }

    private synchronized void add(SdkOutput output, Process process) {
        outputs.put(output, process);
        if (lines != null) {
            output.read(lines, false); // The file may have appeared already.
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
        collect();
        lines = null;
        if (failure != null) {
            throw new IllegalStateException("the assertions could not be recorded: " + failure.getMessage(), failure);
        }
    }

    private synchronized void collect() {
        SdkLines to = lines;
        if (to == null || failure != null) {
            return;
        }
        try {
            outputs.entrySet().removeIf(output -> {
                boolean ended = !output.getValue().isAlive();
                output.getKey().read(to, ended);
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
