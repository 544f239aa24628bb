package io.minos.scenarios.launch.console;

import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.threads.Daemons;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The script {@code minos}, which waits for this JVM, hands signals on to it and ends as it does. A JVM that cannot start ends
 * with 1 and one that runs out of memory with 3, which would be taken for verdicts; therefore the script believes only codes
 * that no JVM has of its own.
 */
public final class LauncherProcess {
    /** Property with its pid. Without it nobody translates, and exit codes are what they mean. */
    public static final String PROPERTY = "minos.launcher";

    public static final int VERDICTS = 100;

    private LauncherProcess() {}

    private static Optional<Long> pid() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(Long::valueOf);
    }

    /** How this JVM has to end for a person to see {@code code}. */
    public static int exitCode(int code) {
        return pid().isPresent() && code <= Verdict.UNKNOWN.exitCode() ? VERDICTS + code : code;
    }

    /** Returns whether a JVM that was given {@link #PROPERTY} has ended with a verdict. */
    public static boolean isVerdict(int status) {
        return status >= VERDICTS && status <= VERDICTS + Verdict.UNKNOWN.exitCode();
    }

    /**
     * Ends this JVM in order, within seconds, when the launcher ends before it. That happens when it is killed, which it cannot
     * hand on: nodes, mounted disks and files would stay.
     */
    public static void follow() {
        pid().ifPresent(pid -> ProcessHandle.of(pid)
                .ifPresentOrElse(
                        launcher -> launcher.onExit().thenRun(() -> Daemons.start("launcher", () -> exitIfGone(pid))),
                        () -> System.exit(ExitCodes.HARNESS_FAILED)));
    }

    /** The JDK also reports an exit if it has no descriptor to read the process's state with. This look needs none. */
    private static void exitIfGone(long pid) {
        if (Files.exists(Path.of("/proc/" + pid))) {
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, task -> Daemons.start("launcher", task))
                    .execute(() -> exitIfGone(pid));
        } else {
            System.exit(ExitCodes.HARNESS_FAILED);
        }
    }
}
