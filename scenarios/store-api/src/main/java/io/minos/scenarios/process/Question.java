package io.minos.scenarios.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** What a program says when it is asked something: for its version, its flags, or how it is. */
public final class Question {
    private static final int SECONDS_MAX = 5;
    private static final int BYTES_MAX = 1 << 20;
    /** The status with which a shell reports a program that it cannot start. */
    private static final int NOT_FOUND = 127;
    private static final Set<Long> RUNNING = ConcurrentHashMap.newKeySet();
    /** Starts share this lock, and {@link #running} waits for them: a program may act before its pid is noted. */
    private static final ReadWriteLock STARTS = new ReentrantReadWriteLock();

    /**
     * An answer.
     *
     * @param text on both streams
     * @param succeeded whether the program ended with 0, and in time
     */
    public record Said(String text, boolean succeeded) {}

    /**
     * How a program ended.
     *
     * @param text what it printed on both streams
     * @param status its exit status; empty if it did not end in time
     */
    public record Ended(String text, OptionalInt status) {}

    private Question() {}

    /** Both streams, for at most 5 s, after which nothing of the program is left; empty when it cannot be started. */
    public static String answer(List<String> program, String question) {
        List<String> command = new ArrayList<>(program);
        command.add(question);
        return ask(command, SECONDS_MAX).text();
    }

    /** As {@link #answer}, within so many seconds, and with whether it ended well. */
    public static Said ask(List<String> command, int seconds) {
        Ended ended = run(command, Duration.ofSeconds(seconds));
        return new Said(ended.text(), ended.status().equals(OptionalInt.of(0)));
    }

    /** Runs a program for at most this time, after which nothing is left of it. */
    public static Ended run(List<String> command, Duration limit) {
        try {
            return ended(command, limit);
        } catch (IOException e) {
            return new Ended(String.valueOf(e.getMessage()), OptionalInt.of(NOT_FOUND));
        }
    }

    /** Returns the pids of the programs that this class is running. */
    public static Set<Long> running() {
        STARTS.writeLock().lock();
        try {
            return Set.copyOf(RUNNING);
        } finally {
            STARTS.writeLock().unlock();
        }
    }

    private static TiedProcess start(ProcessBuilder builder) throws IOException {
        STARTS.readLock().lock();
        try {
            TiedProcess started = TiedProcess.start(builder);
            RUNNING.add(started.root().pid());
            return started;
        } finally {
            STARTS.readLock().unlock();
        }
    }

    private static Ended ended(List<String> command, Duration limit) throws IOException {
        Path file = Files.createTempFile("minos-answer", null); // a pipe may be held by others, and is full at some time
        try {
            TiedProcess asked = start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(file.toFile()));
            try (InputStream said = Files.newInputStream(file)) {
                Files.delete(file); // from here on it is gone with us, however we end
                OptionalInt status = asked.root().waitFor(limit.toNanos(), TimeUnit.NANOSECONDS)
                        ? OptionalInt.of(asked.root().exitValue()) : OptionalInt.empty();
                asked.end();
                return new Ended(new String(said.readNBytes(BYTES_MAX), StandardCharsets.UTF_8), status);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } finally {
                RUNNING.remove(asked.root().pid());
                asked.end();
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
