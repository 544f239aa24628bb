package io.minos.nemesis.process;

import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Something that a script keeps on a host for as long as this process wants it. The script removes it when its input
 * ends or the {@link Heartbeat} stops, and so also when this process is killed or the host is cut off. Thread-safe.
 */
public final class Held {
    private static final Duration WITHIN = Duration.ofSeconds(15);
    private static final long LOOK_MILLIS = 2;
    private static final String REVOKED = "revoked";
    private static final String BEFORE = Framed.BEGIN + ShellScripts.read(Held.class, "hold.sh");
    private static final String AFTER = ShellScripts.read(Held.class, "release.sh");
    private static final Pattern REMOVED = Pattern.compile("\n--minos-removed-- (\\d+) (\\w*)");

    private final CommandOutput output;
    private final Process script;
    private final Duration heartbeatTimeout;
    private boolean released;
    private boolean endedBeforeRelease;

    private Held(CommandOutput output, Duration heartbeatTimeout) {
        this.output = output;
        this.script = output.process();
        this.heartbeatTimeout = heartbeatTimeout;
    }

    /**
     * Returns when it is there.
     *
     * @param make makes it, and ends the script if that fails
     * @param takeAway is run at the end; after it nothing is left
     * @param arguments of both, {@code $1} and so on
     * @throws IOException it could not be made; the message has the end of the script's stdout and stderr
     */
    public static Held on(Host host, String make, String takeAway, String... arguments) throws IOException {
        return renewed(host, make, "true", takeAway, arguments);
    }

    /**
     * The same for something that expires by itself, so that it also ends when the script is killed.
     *
     * @param renew one command, which a host with a heartbeat runs repeatedly; it must fail if it comes too late
     */
    public static Held renewed(Host host, String make, String renew, String takeAway, String... arguments)
            throws IOException {
        String script = Heartbeat.listener(host.heartbeatTimeout(), renew)
                + BEFORE
                + make
                + Framed.END
                + AFTER.replace("TAKE_AWAY_COMMAND", takeAway);
        var builder = new ProcessBuilder(host.script(script, arguments));
        Held held = new Held(new CommandOutput(builder, builder::start, Integer.MAX_VALUE), host.heartbeatTimeout());
        Heartbeat.tell(held.script, "hold");
        Heartbeat.send(held.script, host.heartbeatTimeout());
        try {
            held.awaitMade();
            return held;
        } catch (IOException e) {
            held.letGo();
            throw e;
        }
    }

    private void awaitMade() throws IOException {
        Deadline deadline = Deadline.after(WITHIN);
        boolean ended = false;
        while (Framed.in(output.stdout()).status().isEmpty()) {
            if (ended || deadline.hasPassed()) {
                String reason =
                        CommandOutput.lastWords(Framed.in(output.stdout()).text(), output.stderr());
                throw new IOException(
                        ended
                                ? reason.isEmpty() ? "it ended and printed nothing" : reason
                                : "no answer within " + WITHIN.toSeconds() + " s"
                                        + (reason.isEmpty() ? "" : ": " + reason));
            }
            ended = Waits.get(() -> script.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    /** What the script printed on stdout when it made it, line by line. */
    public List<String> said() {
        return Framed.in(output.stdout()).text().lines().toList();
    }

    /** Returns whether the script is known to have ended, so that it holds nothing any more. */
    public boolean hasEnded() {
        return !script.isAlive();
    }

    /** Has it taken away, and does not wait for that. */
    public synchronized void release() {
        if (!released) {
            released = true;
            endedBeforeRelease = hasEnded();
        }
        try {
            script.getOutputStream().close();
        } catch (IOException e) {
            // the script has ended already, or the way to it has
        }
    }

    /** Returns when it is taken away, or that takes too long. May be called again. */
    public void letGo() {
        release();
        try {
            if (!script.waitFor(WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                script.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            output.close();
        }
    }

    /** Like {@link #letGo}, but the script takes nothing away, because the caller has done that. */
    public void revoke() {
        Heartbeat.tell(script, REVOKED);
        letGo();
    }

    /** Returns whether the host has confirmed that nothing is left. */
    public boolean isRemoved() {
        Matcher removed = REMOVED.matcher(output.stdout());
        return removed.find() && removed.group(1).equals("0");
    }

    /** After {@link #letGo}: returns why it may have ended earlier; empty if the host confirms that it lasted. */
    public synchronized Optional<String> lapse() {
        Matcher removed = REMOVED.matcher(output.stdout());
        boolean answered = removed.find();
        if (answered && removed.group(2).equals(Heartbeat.EXPIRED)) {
            return Optional.of(
                    "expired early, because the host received no heartbeat for " + heartbeatTimeout.toSeconds() + " s");
        }
        if (answered && removed.group(2).equals(Heartbeat.GONE)) {
            return Optional.of("ended early, because it had timed out on the host or had been removed there");
        }
        if (!answered || endedBeforeRelease) {
            return Optional.of("may have ended early, because the connection to the host was lost");
        }
        return isRemoved()
                ? Optional.empty()
                : Optional.of("may have ended early, because its removal failed: "
                        + CommandOutput.lastWords("", output.stderr()));
    }
}
