package io.minos.nemesis.process;

import java.io.IOException;
import java.util.Optional;

/** Whether a command may read and change other processes of its user, as debuggers and tracers do (ptrace(2)). */
public final class Debugging {
    private static final String TRIAL = ShellScripts.read(Debugging.class, "try-debugging.sh");

    private Debugging() {}

    /** Returns what a host lacks for it, and what to do; nothing if it lacks nothing. */
    public static Optional<String> missing(Host host) throws IOException {
        return host.run(TRIAL).isEmpty()
                ? Optional.empty()
                : Optional.of("needs the right to debug processes: root,"
                        + " SYS_PTRACE in a container, or sudo sysctl kernel.yama.ptrace_scope=0");
    }
}
