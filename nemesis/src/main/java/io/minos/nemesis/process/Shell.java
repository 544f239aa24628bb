package io.minos.nemesis.process;

import io.minos.format.output.Artifacts;
import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Command lines of the user's, for the shell of this machine or of a host. */
public final class Shell {
    /** What it starts in the background stays, and a Ctrl-C that is meant for Minos reaches neither: they have a session of their own, where there are sessions. */
    private static final String IN_ITS_SESSION =
            "command -v setsid >/dev/null && exec setsid sh -c \"$1\"; exec sh -c \"$1\"";

    private static final String ON_HOST = ShellScripts.read(Shell.class, "run-on-host.sh");
    private static final int WORDS_BYTES_MAX = 400;

    /**
     * How a command line ended.
     *
     * @param words for a person: what it printed last, and how it ended if that was not well
     */
    public record Ended(boolean succeeded, String words) {}

    private Shell() {}

    /**
     * Runs it to its end, without input; what then is left of one that takes longer is killed.
     *
     * @param output gets the line, and after it whatever it and what it leaves in the background print
     * @throws IOException it could not be started
     */
    public static Ended run(String line, Path output, Duration within) throws IOException {
        return run(line, output, within, shell -> {});
    }

    /** Does the same, and hands the shell's process to a caller that may want to signal it. */
    public static Ended run(String line, Path output, Duration within, Consumer<ProcessHandle> started)
            throws IOException {
        Files.createDirectories(output.toAbsolutePath().getParent());
        Artifacts.append(output, "$ " + line + "\n");
        long printedFrom = Files.size(output);
        Process shell = new ProcessBuilder(DefaultSignals.around("sh", "-c", IN_ITS_SESSION, "sh", line))
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(Artifacts.outputTo(output))
                .start();
        started.accept(shell.toHandle());
        boolean inTime = endedWithin(shell, within);
        String printed = last(output, printedFrom);
        int status = inTime ? shell.exitValue() : 0;
        String end = !inTime
                ? "did not end within " + within.toMillis() + " ms"
                : status != 0 || printed.isEmpty() ? "exit status " + status : "";
        return new Ended(inTime && status == 0, end + (end.isEmpty() || printed.isEmpty() ? "" : ": ") + printed);
    }

    /** The same on a host. A host that cannot be reached counts as a command that has failed. */
    public static Ended run(Host host, String line, Path output, Duration within) throws IOException {
        if (host.prefix().isEmpty()) {
            return run(line, output, within);
        }
        Files.createDirectories(output.toAbsolutePath().getParent());
        Artifacts.append(output, "$ " + line + "\n");
        long printedFrom = Files.size(output);
        try {
            Artifacts.append(output, host.run(within, ON_HOST, line) + "\n");
        } catch (IOException e) {
            Artifacts.append(output, e.getMessage() + "\n");
            return new Ended(false, String.valueOf(e.getMessage()));
        }
        String printed = last(output, printedFrom);
        return new Ended(true, printed.isEmpty() ? "exit status 0" : printed);
    }

    private static boolean endedWithin(Process shell, Duration within) throws IOException {
        boolean ended = false;
        try {
            ended = Waits.get(() -> shell.waitFor(within));
            return ended;
        } finally {
            if (!ended) {
                Exec.kill(shell);
            }
        }
    }

    /** On one line. */
    private static String last(Path output, long from) throws IOException {
        Artifacts.catchUp(output);
        try (RandomAccessFile file = new RandomAccessFile(output.toFile(), "r")) {
            file.seek(Math.max(from, file.length() - WORDS_BYTES_MAX));
            byte[] end = new byte[(int) Math.min(WORDS_BYTES_MAX, file.length() - file.getFilePointer())];
            file.readFully(end);
            return new String(end, StandardCharsets.UTF_8).strip().replaceAll("\\s*\\R\\s*", "; ");
        }
    }
}
