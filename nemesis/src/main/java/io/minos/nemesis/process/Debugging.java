package io.minos.nemesis.process;

import java.io.IOException;
import java.util.Optional;

/** Whether a command may read and change other processes of its user, as debuggers and tracers do (ptrace(2)). */
public final class Debugging {
    /**
     * Opens the memory of a process that is not its child, which takes the same right. A trial covers Yama, a
     * container's capabilities and security modules at once.
     */
    private static final String TRIAL = """
            sleep 10 >/dev/null 2>&1 &
            dd if="/proc/$!/mem" of=/dev/null count=0 2>/dev/null || echo refused
            kill -s KILL $! 2>/dev/null
            exit 0
            """;

    private Debugging() {}

    /** What is missing for it on this machine, and what to do; empty: nothing. */
    public static Optional<String> missing() {
        return HostNeed.missingHere(Debugging::missing);
    }

    /** The same for a host. */
    public static Optional<String> missing(Host host) throws IOException {
        return host.run(TRIAL).isEmpty() ? Optional.empty() : Optional.of("needs the right to debug processes: root,"
                + " SYS_PTRACE in a container, or sudo sysctl kernel.yama.ptrace_scope=0");
    }
}
