package io.minos.nemesis.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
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
     * @return what it printed on stdout
     * @throws IOException it could not start, failed or took too long; the message has its last words
     */
    public static String run(List<String> command) throws IOException {
        return run(command, Duration.ofSeconds(SECONDS_MAX));
    }

    /** The same for one that may take longer. */
    public static String run(List<String> command, Duration within) throws IOException {
        CommandOutput output = complete(command, typed(command), within);
        int status = output.process().exitValue();
        if (status != 0) {
            String printed = output.explain(output.stdout());
            throw new IOException(typed(command) + " failed with status " + status + (printed.isEmpty() ? "" : ": " + printed));
        }
        return output.stdout().strip();
    }

    /**
     * Runs a command to its end, without input, whatever its exit status.
     *
     * @param name how a message refers to it
     * @throws IOException it could not start, or took too long
     */
    static CommandOutput complete(List<String> command, String name, Duration within) throws IOException {
        return complete(command, "", name, within);
    }

    /** @param input short enough for a pipe to hold it */
    static CommandOutput complete(List<String> command, String input, String name, Duration within) throws IOException {
        try (var output = new CommandOutput(new ProcessBuilder(command))) {
            try {
                try (OutputStream stdin = output.process().getOutputStream()) {
                    stdin.write(input.getBytes(StandardCharsets.UTF_8));
                }
                if (output.process().waitFor(within.toMillis(), TimeUnit.MILLISECONDS)) {
                    return output;
                }
                String printed = output.explain("");
                throw new IOException(name + " did not end within " + within.toSeconds() + " s"
                        + (printed.isEmpty() ? "" : ": " + printed));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while running " + name, e);
            } finally {
                kill(output.process());
            }
        }
    }

    /**
     * Kills a process and its descendants, parents first. A shell that outlived its child would print "Killed" and go
     * on with its next command.
     */
    static void kill(Process process) {
        // The search reads every process of the machine, and one that has ended has lost its children.
        List<ProcessHandle> descendants = process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Quotes words with blanks, so that whoever masks a password in the message finds its end. */
    private static String typed(List<String> command) {
        return command.stream().map(word -> word.contains(" ") ? "'" + word + "'" : word).collect(Collectors.joining(" "));
    }
}
