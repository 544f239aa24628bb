package io.minos.nemesis.command;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.Shell;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** An inject command on a thread of its own, because some commands block until their fault ends. Thread-safe. */
final class RunningInject {
    /** The command has no deadline of its own: {@link #end} ends it. */
    private static final Duration UNTIL_ENDED = Duration.ofDays(10_000);
    /** How long a tool has to undo its fault after SIGTERM. */
    private static final Duration CLEANS_UP_WITHIN = Duration.ofSeconds(5);

    private static final Duration KILLED_WITHIN = Duration.ofSeconds(5);

    private final long startNanos = System.nanoTime();
    private final CompletableFuture<ProcessHandle> shell = new CompletableFuture<>();
    private final CompletableFuture<Shell.Ended> outcome = new CompletableFuture<>();
    private final Thread thread;

    /** @param atEnd runs when the command has ended, and before {@link #outcome} says so */
    RunningInject(Host host, String line, Path output, Runnable atEnd) {
        thread = Daemons.start("nemesis-inject", () -> {
            Shell.Ended ended = run(host, line, output);
            try {
                atEnd.run();
            } finally {
                outcome.complete(ended);
            }
        });
    }

    private Shell.Ended run(Host host, String line, Path output) {
        try {
            return host.prefix().isEmpty()
                    ? Shell.run(line, output, UNTIL_ENDED, shell::complete)
                    : Shell.run(host, line, output, UNTIL_ENDED);
        } catch (IOException | RuntimeException e) {
            return new Shell.Ended(false, String.valueOf(e.getMessage()));
        }
    }

    boolean isRunning() {
        return !outcome.isDone();
    }

    /** Returns how long ago the command was started. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns how the command has ended, or nothing while it runs. */
    Optional<Shell.Ended> outcome() {
        return Optional.ofNullable(outcome.getNow(null));
    }

    /** Returns whether the command has ended within this time. */
    boolean await(Duration within) {
        return Deadline.await(within, outcome::isDone);
    }

    /**
     * Ends the command and its descendants, by SIGTERM and then by SIGKILL. Of a command on another host, only the
     * connection is ended.
     */
    void end(Shell.Ended as) {
        if (!outcome.complete(as)) {
            return;
        }
        List<ProcessHandle> processes = Stream.ofNullable(shell.getNow(null))
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .toList();
        processes.forEach(ProcessHandle::destroy);
        Deadline.await(CLEANS_UP_WITHIN, () -> processes.stream().noneMatch(RunningInject::isAlive));
        thread.interrupt();
        processes.forEach(ProcessHandle::destroyForcibly);
        Deadline.await(KILLED_WITHIN, () -> !thread.isAlive());
    }

    /** A zombie has no command. It stays for good where the first process of a container reaps no orphans. */
    private static boolean isAlive(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
