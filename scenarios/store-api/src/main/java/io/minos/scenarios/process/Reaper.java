package io.minos.scenarios.process;

import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.process.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A shell in a session of its own, at the end of a pipe from here. When the pipe closes, it kills the groups that it was
 * told of, and every process whose mark begins with its own.
 */
final class Reaper {
    private static final String SCRIPT = ShellScripts.read(Reaper.class, "reap.sh");
    private static final long SECONDS_MAX = 10;

    /** One serves all tied processes, since a shell for each would cost more than most of them do. */
    private static @Nullable Reaper shared;

    private final String mark;
    private final Process shell;
    private final Set<Long> groups = ConcurrentHashMap.newKeySet();
    /** Guarded by the class. */
    private int users;

    Reaper(String mark) throws IOException {
        this.mark = mark;
        List<String> command = new ArrayList<>(Tether.ownSession());
        command.addAll(List.of("sh", "-c", SCRIPT, "minos-reaper", ProcessTable.MARK + "=" + mark));
        shell = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** Returns the shared reaper, which runs until each caller has released it. */
    static synchronized Reaper acquire() throws IOException {
        Reaper reaper = shared != null && shared.shell.isAlive() ? shared : new Reaper(UUID.randomUUID().toString());
        shared = reaper;
        reaper.users++;
        return reaper;
    }

    void release() throws IOException, InterruptedException {
        synchronized (Reaper.class) {
            if (--users > 0) return;
            if (equals(shared)) shared = null;
        }
        if (shell.isAlive()) reap();
    }

    String newMark() {
        return mark + "-" + UUID.randomUUID();
    }

    /** Returns the ids of the groups, which are those of their first processes. */
    Set<Long> groups() {
        return Set.copyOf(groups);
    }

    synchronized void add(long group) throws IOException {
        groups.add(group);
        tell("add " + group);
    }

    synchronized void remove(long group) throws IOException {
        if (groups.remove(group) && shell.isAlive()) tell("remove " + group);
    }

    private void tell(String line) throws IOException {
        shell.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    /** Returns the marked processes that it found, or nothing if one of them does not die. */
    Optional<List<String>> reap() throws IOException, InterruptedException {
        shell.getOutputStream().close();
        return shell.waitFor(SECONDS_MAX, TimeUnit.SECONDS) && shell.exitValue() == 0
                ? Optional.of(shell.inputReader(StandardCharsets.UTF_8).lines().toList()) : Optional.empty();
    }
}
