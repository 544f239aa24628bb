package io.minos.nemesis.disk.crash;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.ProcessorMeter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs {@code disk-recorder.pl} for one life of a node. Java cannot make the system calls that this takes. */
final class DiskRecorder {
    private static final long SECONDS_MAX = 30;
    private static final String ARCHITECTURE = System.getProperty("os.arch");
    private static final String RECORDER = ShellScripts.read(DiskRecorder.class, "disk-recorder.pl");
    private static final String STARTER = FileWatch.FILTER + ShellScripts.read(DiskRecorder.class, "start-recorded.pl");

    /** By whether a watch is among them. */
    private static final Map<Boolean, String> CALLS = new HashMap<>();

    private final Process recorder;
    private final FutureTask<Boolean> reading;

    /**
     * @param directory as the node sees it, without symbolic links
     * @param volumes the directories that are recorded: that one, or some below it
     * @param wrap puts a command where the directory is visible
     * @param slowsSyncs whether some syncs take long, so that a crash can be placed within them afterwards
     * @param events is called by a thread of its own; writes and syncs may come as late as {@link #finish}
     */
    DiskRecorder(
            long pid,
            Path directory,
            List<Path> volumes,
            UnaryOperator<List<String>> wrap,
            boolean slowsSyncs,
            Consumer<DiskEvent> events,
            Optional<FileWatch> watch)
            throws IOException {
        var builder = new ProcessBuilder(wrap.apply(Stream.concat(
                        Stream.of(
                                "perl",
                                "-e",
                                script(watch.isPresent()),
                                ARCHITECTURE,
                                watch.map(FileWatch::argument).orElse(""),
                                directory.toString()),
                        volumes.stream().map(Path::toString))
                .toList()));
        builder.environment().keySet().removeIf(name -> name.startsWith("PERL"));
        builder.environment().put("LC_ALL", "C");
        recorder = builder.start();
        ProcessorMeter.assign(recorder, ProcessorMeter.Role.RECORDERS);
        send(pid + (slowsSyncs ? " 1" : " 0"));
        reading = new FutureTask<>(() -> {
            try (var in = new DataInputStream(new BufferedInputStream(recorder.getInputStream(), 1 << 16))) {
                while (true) {
                    DiskEvent event = DiskEvent.read(in);
                    if (event.kind() == DiskEvent.Kind.USE) {
                        watch.orElseThrow()
                                .accept(event.other().charAt(0), event.other().substring(2));
                    } else {
                        events.accept(event);
                    }
                }
            } catch (EOFException end) {
                return recorder.waitFor() == 0;
            }
        });
        Daemons.start("disk-recorder", reading);
    }

    private static String script(boolean watches) {
        return (watches ? FileWatch.SCRIPT : "") + RECORDER;
    }

    /** Returns a command that waits for its recorder and then becomes the given one. */
    static List<String> recorded(List<String> command, boolean watches) throws IOException {
        return Stream.concat(
                        Stream.of("env", "PERL_BADLANG=0", "perl", "-e", STARTER, ARCHITECTURE, calls(watches)),
                        command.stream())
                .toList();
    }

    /** Returns a script that does the same with its arguments, for a Perl without modules. */
    static String starter() throws IOException {
        return "unshift @ARGV, qw(" + ARCHITECTURE + " " + calls(false) + ");" + STARTER.replace("use strict;", "");
    }

    private static synchronized String calls(boolean watches) throws IOException {
        if (!CALLS.containsKey(watches)) {
            CALLS.put(
                    watches,
                    Exec.of("env", "LC_ALL=C", "perl", "-e", script(watches), ARCHITECTURE)
                            .output());
        }
        return CALLS.get(watches);
    }

    boolean isAlive() {
        return recorder.isAlive();
    }

    /**
     * From now on no sync of the node ends.
     *
     * @param passesBegun whether those that are under way end first
     */
    void holdSyncs(boolean passesBegun) {
        try {
            send(passesBegun ? "pass" : "hold");
        } catch (IOException ended) {
            // The recorder ends with its node, which then has no sync to hold.
        }
    }

    private void send(String line) throws IOException {
        recorder.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        recorder.getOutputStream().flush();
    }

    /** Returns when all events have been delivered. The node must have ended. */
    void finish() throws IOException {
        try {
            recorder.getOutputStream().close();
        } catch (IOException ended) {
            // The recorder has ended before it read the last line.
        }
        try {
            if (!reading.get(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IOException("the disk recorder ended with exit status " + recorder.exitValue() + " "
                        + new String(recorder.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the disk recorder failed: " + e, e);
        } finally {
            abandon();
        }
    }

    void abandon() {
        recorder.destroyForcibly();
    }
}
