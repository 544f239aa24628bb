package io.minos.scenarios.cli;

import io.minos.checker.verdict.Verdict;
import java.util.Optional;

/**
 * The script {@code minos}, which waits for this JVM, hands signals on to it and ends as it does. A JVM that cannot start ends
 * with 1 and one that runs out of memory with 3, which would be taken for verdicts; therefore the script believes only codes
 * that no JVM has of its own.
 */
final class LauncherProcess {
    /** Property with its pid. Without it nobody translates, and exit codes are what they mean. */
    static final String PROPERTY = "minos.launcher";
    static final int VERDICTS = 100;

    private LauncherProcess() {}

    private static Optional<Long> pid() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(Long::valueOf);
    }

    /** How this JVM has to end for a person to see {@code code}. */
    static int exitCode(int code) {
        return pid().isPresent() && code <= Verdict.UNKNOWN.exitCode() ? VERDICTS + code : code;
    }

    /** Returns whether a JVM that was given {@link #PROPERTY} has ended with a verdict. */
    static boolean isVerdict(int status) {
        return status >= VERDICTS && status <= VERDICTS + Verdict.UNKNOWN.exitCode();
    }

    /**
     * Ends this JVM in order, within seconds, when the launcher ends before it. That happens when it is killed, which it cannot
     * hand on: nodes, mounted disks and files would stay.
     */
    static void follow() {
        pid().ifPresent(pid -> ProcessHandle.of(pid).ifPresentOrElse(
                launcher -> launcher.onExit().thenRun(() -> System.exit(Main.HARNESS_FAILED)),
                () -> System.exit(Main.HARNESS_FAILED)));
    }
}
