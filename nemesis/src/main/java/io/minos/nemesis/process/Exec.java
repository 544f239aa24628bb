package io.minos.nemesis.process;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A short command, which runs to its end or to its time limit.
 *
 * <pre>{@code
 * String sockets = Exec.of("ss", "-tinH").output();
 * boolean hasGo = Exec.ask(List.of("go", "version"), Duration.ofSeconds(60)).succeeded();
 * }</pre>
 */
public final class Exec {
    /** The status with which a shell reports a program that it cannot start. */
    private static final int NOT_FOUND = 127;

    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final Set<Long> TIED = ConcurrentHashMap.newKeySet();
    /** Starts share this lock, and {@link #tiedPids} waits for them: a program may act before its pid is noted. */
    private static final ReadWriteLock STARTS = new ReentrantReadWriteLock();

    /**
     * How a command has ended.
     *
     * @param text its standard output, or both streams after {@link #ask}
     * @param status empty if it did not end in time
     */
    public record Result(String text, String errors, OptionalInt status) {
        public boolean succeeded() {
            return status.equals(OptionalInt.of(0));
        }
    }

    private enum Kind {
        PLAIN,
        TIED,
        ENGINE_CLIENT
    }

    private final ProcessBuilder builder;
    private Kind kind = Kind.PLAIN;
    private String name;
    private String input = "";
    private int bytesMax = Integer.MAX_VALUE;
    private Duration limit = Duration.ofSeconds(10);

    private Exec(List<String> words) {
        builder = new ProcessBuilder(words);
        // Whoever masks a password in a message must find its end.
        name = words.stream()
                .map(word -> word.contains(" ") ? "'" + word + "'" : word)
                .collect(Collectors.joining(" "));
    }

    public static Exec of(List<String> words) {
        return new Exec(words);
    }

    public static Exec of(String... words) {
        return new Exec(List.of(words));
    }

    /** Sets the time limit, which is 10 s by default. */
    public Exec within(Duration time) {
        limit = time;
        return this;
    }

    /** Sets how messages refer to the command. By default, they quote its words. */
    public Exec named(String description) {
        name = description;
        return this;
    }

    public Exec reading(String text) {
        input = text;
        return this;
    }

    public Exec in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    public Exec with(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Runs it as a {@link TiedProcess}, so that Ctrl-C does not reach it and nothing that it starts is left. */
    public Exec tied() {
        kind = Kind.TIED;
        return this;
    }

    /** Ties it, but lets its daemons go. Its standard output may have secrets, and goes into no file. */
    public Exec asEngineClient() {
        kind = Kind.ENGINE_CLIENT;
        return this;
    }

    /** Runs a program of the user's tied, and returns both its streams as the text. A failure to start is a status. */
    public static Result ask(List<String> words, Duration limit) {
        Exec exec = of(words).within(limit).tied();
        exec.builder.redirectErrorStream(true);
        exec.bytesMax = ANSWER_BYTES_MAX;
        try {
            return exec.run();
        } catch (IOException e) {
            return new Result(String.valueOf(e.getMessage()), "", OptionalInt.of(NOT_FOUND));
        }
    }

    /** Returns what a program prints within 5 s for an option such as {@code --version}. */
    public static String answer(List<String> program, String option) {
        return ask(Stream.concat(program.stream(), Stream.of(option)).toList(), Duration.ofSeconds(5))
                .text();
    }

    /** Returns the pids of the commands that run {@link #tied}. */
    public static Set<Long> tiedPids() {
        STARTS.writeLock().lock();
        try {
            return Set.copyOf(TIED);
        } finally {
            STARTS.writeLock().unlock();
        }
    }

    /**
     * Runs the command, and returns its standard output without the blanks around it.
     *
     * @throws IOException if it did not succeed in time; the message has its last words
     */
    public String output() throws IOException {
        Result result = complete();
        if (result.succeeded()) return result.text().strip();
        String status = "status " + result.status().orElseThrow();
        if (kind != Kind.ENGINE_CLIENT) throw failure("failed with " + status, result.text(), result);
        // An engine reports its progress first, and the cause last.
        throw new IOException(name + " failed: "
                + result.errors()
                        .strip()
                        .lines()
                        .reduce((earlier, last) -> last)
                        .orElse("exit " + status)
                        .strip());
    }

    /** @throws IOException if the command could not start, or did not end in time */
    public Result complete() throws IOException {
        Result result = run();
        if (result.status().isEmpty()) throw failure("did not end within " + limit.toSeconds() + " s", "", result);
        return result;
    }

    private IOException failure(String what, String printed, Result result) {
        String lastWords = CommandOutput.lastWords(printed, result.errors());
        return new IOException(name + " " + what + (lastWords.isEmpty() ? "" : ": " + lastWords));
    }

    private Result run() throws IOException {
        try (var output = new CommandOutput(builder, this::start, bytesMax)) {
            Process process = output.process();
            var piped = new FutureTask<>(process.getInputStream()::readAllBytes);
            try {
                if (kind == Kind.ENGINE_CLIENT) Daemons.start("command-output", piped);
                if (input.isEmpty()) feed(process);
                else Daemons.start("command-input", () -> feed(process));
                boolean hasEnded = Waits.get(() -> process.waitFor(limit));
                String text = hasEnded && kind == Kind.ENGINE_CLIENT
                        ? new String(Waits.result(piped, limit, name), StandardCharsets.UTF_8)
                        : output.stdout();
                return new Result(
                        text, output.stderr(), hasEnded ? OptionalInt.of(process.exitValue()) : OptionalInt.empty());
            } finally {
                TIED.remove(process.pid());
                if (process instanceof Reaper reaper) reaper.end();
                else kill(process);
            }
        }
    }

    private Process start() throws IOException {
        if (kind == Kind.PLAIN) return builder.start();
        if (kind == Kind.ENGINE_CLIENT) {
            return new Reaper(builder.redirectOutput(ProcessBuilder.Redirect.PIPE), false, Optional.empty());
        }
        STARTS.readLock().lock();
        try {
            var started = new Reaper(builder, true, Optional.empty());
            TIED.add(started.pid());
            return started;
        } finally {
            STARTS.readLock().unlock();
        }
    }

    private void feed(Process process) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The command has ended early, and its status says why.
        }
    }

    /**
     * Kills a process and its descendants, parents first. A shell that outlived its child would print "Killed" and go
     * on with its next command.
     */
    static void kill(Process process) {
        // The search reads every process of the machine, and one that has ended has lost its children.
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
