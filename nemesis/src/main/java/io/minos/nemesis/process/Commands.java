package io.minos.nemesis.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Short commands of the system. */
public final class Commands {
    private static final long SECONDS_MAX = 10;

    private Commands() {}

    /**
     * Runs to the end, at most 10 s, without input.
     *
     * @return what it printed, both streams
     * @throws IOException it could not start, failed or took too long; the message has its last words
     */
    public static String run(List<String> command) throws IOException {
        return run(command, Duration.ofSeconds(SECONDS_MAX));
    }

    /** The same for one that may take longer. */
    public static String run(List<String> command, Duration within) throws IOException {
        Path output = Files.createTempFile("minos-command", ".out");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try (InputStream said = Files.newInputStream(output)) {
                Files.delete(output); // from here on it is gone with us, however we end
                int status = status(process, command, within);
                String printed = new String(said.readAllBytes(), StandardCharsets.UTF_8).strip();
                if (status != 0) {
                    throw new IOException(typed(command) + " failed with status " + status + (printed.isEmpty() ? "" : ": " + printed));
                }
                return printed;
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static int status(Process process, List<String> command, Duration within) throws IOException {
        try {
            if (process.waitFor(within.toMillis(), TimeUnit.MILLISECONDS)) {
                return process.exitValue();
            }
            throw new IOException(typed(command) + " did not end within " + within.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + typed(command), e);
        } finally {
            kill(process);
        }
    }

    /**
     * Kills a process and its descendants, parents first. A shell that outlived its child would print "Killed" and go
     * on with its next command.
     */
    static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Quotes words with blanks, so that whoever masks a password in the message finds its end. */
    private static String typed(List<String> command) {
        return command.stream().map(word -> word.contains(" ") ? "'" + word + "'" : word).collect(Collectors.joining(" "));
    }
}
