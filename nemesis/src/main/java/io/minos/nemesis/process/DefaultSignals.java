package io.minos.nemesis.process;

import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Starts a command with the default action for every signal. A process inherits the signals that its parent ignores:
 * SIGHUP under {@code nohup}, SIGINT and SIGQUIT in the background of a script. A node would then survive a fault such
 * as {@code kill -INT {pid}}, depending on how Minos was started.
 */
public final class DefaultSignals {
    private static final List<String> ENV = List.of("env", "--default-signal");
    private static final boolean SUPPORTED = isSupported();

    private DefaultSignals() {}

    /**
     * Returns the command with a prefix that resets the signals and keeps the pid. Without the {@code env} of GNU
     * coreutils 8.31 or newer, the command is returned unchanged.
     *
     * @param command its first word must not contain {@code =}, which {@code env} would read as an assignment
     */
    public static List<String> around(String... command) {
        return Stream.concat(SUPPORTED ? ENV.stream() : Stream.empty(), Stream.of(command))
                .toList();
    }

    private static boolean isSupported() {
        try {
            Process trial = new ProcessBuilder(
                            Stream.concat(ENV.stream(), Stream.of("true")).toList())
                    .start();
            // Unlike waitFor, join cannot be interrupted, which would decide this wrongly for the life of the JVM.
            return Daemons.exitStatus(trial).orTimeout(10, TimeUnit.SECONDS).join() == 0;
        } catch (IOException | CompletionException e) {
            return false;
        }
    }
}
