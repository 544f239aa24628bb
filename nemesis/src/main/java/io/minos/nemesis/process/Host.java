package io.minos.nemesis.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The machine that a node is on, or what stands for one: this machine, or whatever a prefix leads commands to, such as
 * {@code ssh n1}, {@code docker exec -i n2} or {@code ip netns exec n4}. Files, processes and network rules of the node
 * are there, and are reached by commands alone.
 *
 * @param prefix of each command; empty: this machine
 * @param parsesAgain whether a shell on the way takes the words apart, as ssh's does
 * @param heartbeatTimeout after so long without a {@link Heartbeat}, the host undoes what Minos keeps there; zero:
 *     never, for a host that is reached by a pipe alone, which cannot be half-open
 */
public record Host(List<String> prefix, boolean parsesAgain, Duration heartbeatTimeout) {
    /** This machine. */
    public static final Host HERE = new Host(List.of(), false);

    private static final Duration WITHIN = Duration.ofSeconds(10);
    private static final Duration FETCH_WITHIN = Duration.ofMinutes(5);
    /** How runc, crun, nsenter, env and shells say that a program is missing. */
    private static final Pattern NO_PROGRAM =
            Pattern.compile("\\b(printf|sh)\\W{1,4}(executable file |command )?(not found|[Nn]o such file)");

    private static final String UNPACK =
            ShellScripts.read(Host.class, "unpack.sh").replace("BEGIN_LINE", Framed.BEGIN_LINE);

    public Host {
        prefix = List.copyOf(prefix);
    }

    /** Creates a host that needs no heartbeat, such as a namespace of this machine. */
    public Host(List<String> prefix, boolean parsesAgain) {
        this(prefix, parsesAgain, Duration.ZERO);
    }

    /**
     * Returns the host behind a prefix, which may be remote, after finding out how it takes its words.
     *
     * @throws IOException no script runs there; the message has what the prefix printed
     */
    public static Host through(List<String> prefix) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("printf", "%s.", "minos  words"));
        try {
            Exec.Result probe = command(command).complete();
            boolean isSplit = probe.text().contains("minos.words.");
            if (!isSplit && !probe.text().contains("minos  words.")) {
                throw notRun(probe, probe.text());
            }
            Host host = new Host(prefix, isSplit, Heartbeat.TIMEOUT);
            host.run("true");
            return host;
        } catch (IOException e) {
            if (!NO_PROGRAM.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
            throw new IOException(
                    e.getMessage() + "; an image without a shell needs a debug container"
                            + " or the node's host as its prefix: see docs/reference/attach.md",
                    e);
        }
    }

    /** The words that run this command there. */
    public List<String> words(List<String> command) {
        List<String> words = new ArrayList<>(prefix);
        command.forEach(word -> words.add(parsesAgain ? quoted(word) : word));
        return words;
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the line for this machine's shell that runs a command line there. */
    public String commandLine(String line) {
        return prefix.isEmpty() ? line : script(line).stream().map(Host::quoted).collect(Collectors.joining(" "));
    }

    /** Returns the words that run a shell script there, with {@code $1}, {@code $2} and so on. */
    List<String> script(String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "minos"));
        command.addAll(List.of(arguments));
        return words(command);
    }

    /**
     * Runs a script of the shell there to its end, at most 10 s, without input.
     *
     * @param arguments the script's {@code $1}, {@code $2} and so on
     * @return what the script itself printed on stdout
     * @throws IOException it could not start, failed or took too long; the message has the end of stdout and stderr
     */
    public String run(String script, String... arguments) throws IOException {
        return run(WITHIN, script, arguments);
    }

    /** The same for one that may take longer. */
    public String run(Duration within, String script, String... arguments) throws IOException {
        return textOf(
                command(script(Framed.around(script), arguments)).within(within).complete());
    }

    /** The same for a script that reads a secret of at most 4 KiB from stdin, where no other user can see it. */
    public String runWithInput(String input, String script, String... arguments) throws IOException {
        return textOf(
                command(script(Framed.around(script), arguments)).reading(input).complete());
    }

    private static Exec command(List<String> words) {
        return Exec.of(words).named("a command").within(WITHIN);
    }

    private static String textOf(Exec.Result output) throws IOException {
        Framed framed = Framed.in(output.text());
        int status = framed.status().orElseThrow(() -> notRun(output, framed.text()));
        if (status != 0) {
            throw new IOException(failure(status, output, framed.text()));
        }
        return framed.text();
    }

    private static IOException notRun(Exec.Result output, String printed) {
        return new IOException("a command did not run to its end; the prefix gave "
                + failure(output.status().orElseThrow(), output, printed));
    }

    private static String failure(int status, Exec.Result output, String printed) {
        String reason = CommandOutput.lastWords(printed, output.errors());
        return "exit status " + status + (reason.isEmpty() ? "" : ": " + reason);
    }

    /**
     * Copies the contents of a directory there into one of this machine, with {@code tar}.
     *
     * @throws IOException the archive did not arrive completely within five minutes
     */
    public void fetch(Path from, Path to) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of(Files.createDirectories(to).toString()));
        arguments.addAll(script(Framed.BEGIN + "tar -C \"$1\" -cf - .", from.toString()));
        HERE.run(FETCH_WITHIN, UNPACK, arguments.toArray(String[]::new));
    }
}
