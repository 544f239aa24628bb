package io.minos.nemesis.process;

import io.minos.nemesis.internal.shell.ShellScripts;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Signals that Java has no call for, or not on other hosts. */
public enum Signal {
    STOP,
    CONT,
    TERM,
    KILL;

    private static final String TO_SESSION = ShellScripts.read(Signal.class, "signal-session.sh");

    /**
     * To a process on a host, and to all that came of it; on another host than this machine, to its session, which it has begun.
     *
     * @throws IOException as for {@link #send(long)}, or the host cannot be reached
     */
    public void send(Host host, long pid) throws IOException {
        if (host.equals(Host.HERE)) {
            send(pid);
        } else {
            host.run(TO_SESSION, name(), Long.toString(pid));
        }
    }

    /**
     * To the process and all that came of it.
     *
     * @throws IOException the process is gone, or one of them is not ours; the message is the shell's
     */
    public void send(long pid) throws IOException {
        kill(pid);
        Set<Long> told = new HashSet<>(Set.of(pid));
        boolean more;
        do {
            more = false;
            for (long other : ProcessTable.now().tree(pid)) {
                if (told.add(other)) {
                    killIfThere(other);
                    more = true;
                }
            }
        } while (more && this == STOP); // who runs may start another; who has stopped starts none
    }

    private void killIfThere(long pid) throws IOException {
        try {
            kill(pid);
        } catch (IOException e) {
            if (ProcFs.alive(pid)) {
                throw e;
            }
        }
    }

    private void kill(long pid) throws IOException {
        // The shell's own kill: a machine without procps has no other.
        Commands.run(List.of("sh", "-c", "kill -" + name() + " \"$1\"", "sh", Long.toString(pid)));
    }
}
