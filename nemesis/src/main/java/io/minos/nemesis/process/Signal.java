package io.minos.nemesis.process;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Signals that Java has no call for, or not on other hosts. */
public enum Signal {
    STOP,
    CONT,
    TERM,
    KILL;

    private static final String TO_SESSION =
            ShellScripts.read(Signal.class, "list-session.sh") + ShellScripts.read(Signal.class, "signal-session.sh");
    /** One command reaches all at nearly the same time. A process that has ended meanwhile is no error. */
    private static final String TO_SURVIVORS =
            "for pid in $2; do kill -\"$1\" $pid || [ ! -e /proc/$pid ] || exit 1; done";

    /**
     * To a process on a host, and to all that came of it; on another host than this machine, to its session and descendants.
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
        // Stopped processes start no others, and a server that runs again would compete with the search for them.
        List<Long> stopped = this == CONT ? ProcessTable.now().tree(pid) : List.of();
        if (!stopped.isEmpty()) {
            kill(TO_SURVIVORS, stopped);
            return;
        }
        kill("kill -\"$1\" $2", List.of(pid));
        Set<Long> told = new HashSet<>(Set.of(pid));
        boolean more;
        do {
            List<Long> others = ProcessTable.now().tree(pid).stream().filter(told::add).toList();
            more = !others.isEmpty();
            if (more) {
                kill(TO_SURVIVORS, others);
            }
        } while (more && this == STOP); // who runs may start another; who has stopped starts none
    }

    /** The shell's own kill is used, because a machine without procps has no other. */
    private void kill(String script, List<Long> pids) throws IOException {
        String all = pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
        // The shell repeats the signal if a process did not get it, and a second TERM may mean more than the first.
        if (this == TERM || SystemCalls.call("kill " + name() + " " + all) != pids.size()) {
            Exec.of("sh", "-c", script, "sh", name(), all).output();
        }
    }
}
