package io.minos.nemesis.process;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process whose stdout and stderr are kept apart, in files that have no name. Unlike pipes, files never block the
 * process, and nobody waits for a child of it that still holds them. Thread-safe.
 */
final class CommandOutput implements Closeable {
    private static final int MESSAGE_CHARACTERS_MAX = 600;

    private final Process process;
    private final int bytesMax;
    private final InputStream stdout;
    private final InputStream stderr;
    private final ByteArrayOutputStream stdoutSoFar = new ByteArrayOutputStream();
    private final ByteArrayOutputStream stderrSoFar = new ByteArrayOutputStream();
    private boolean closed;

    /** Starts the process of a builder whose streams have been redirected. */
    interface Start {
        Process start() throws IOException;
    }

    /** @param bytesMax how much of each stream is read */
    CommandOutput(ProcessBuilder builder, Start start, int bytesMax) throws IOException {
        this.bytesMax = bytesMax;
        Path out = Files.createTempFile("minos-command", ".out");
        Path err = Files.createTempFile("minos-command", ".err");
        try {
            builder.redirectOutput(out.toFile()).redirectError(err.toFile());
            process = start.start();
            stdout = new FileInputStream(out.toFile()); // An interrupt would close a channel.
            stderr = new FileInputStream(err.toFile());
        } finally {
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
        }
    }

    Process process() {
        return process;
    }

    /** Returns what the process has written to stdout so far. */
    String stdout() {
        return read(stdout, stdoutSoFar);
    }

    String stderr() {
        return read(stderr, stderrSoFar);
    }

    /** Returns the end of both texts on one line, for a message. */
    static String lastWords(String printed, String errors) {
        String line = (printed + "\n" + errors).strip().replaceAll("\\s*\\R\\s*", "; ");
        int excess = line.length() - MESSAGE_CHARACTERS_MAX;
        return excess > 0 ? "…" + line.substring(excess) : line;
    }

    private synchronized String read(InputStream file, ByteArrayOutputStream soFar) {
        try {
            if (!closed) {
                soFar.write(file.readNBytes(bytesMax - soFar.size()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return soFar.toString(StandardCharsets.UTF_8);
    }

    /** Closes the files. What was written until now can still be read. */
    @Override
    public synchronized void close() {
        try (stdout;
                stderr) {
            read(stdout, stdoutSoFar);
            read(stderr, stderrSoFar);
            closed = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
