package io.minos.nemesis.process;

import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tells a script on a host that Minos is still there, by an empty line on its input every second. The end of the input
 * is not enough: when a VPN drops, the connection stays half-open, and the host notices that only hours later.
 *
 * <p>The script counts its own one-second sleeps since the last line, and does not read a clock. A host that stalls, or
 * whose clock jumps, therefore loses one second of the timeout.
 */
public final class Heartbeat {
    /** Far longer than a garbage collection or the delays of a busy machine. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** What {@code listen} prints when the heartbeat has stopped. */
    static final String EXPIRED = "expired";
    /** What {@code listen} prints when the command that renews has failed. */
    static final String GONE = "gone";

    private static final int RENEWALS_PER_TIMEOUT = 6;
    private static final long INTERVAL_MILLIS_MAX = 1000;
    private static final int BEATS_PER_TIMEOUT_MIN = 10;
    private static final String UNTIL_END = ShellScripts.read(Heartbeat.class, "listen.sh");
    private static final String UNTIL_END_OR_SILENCE = ShellScripts.read(Heartbeat.class, "listen-for-heartbeat.sh");

    private Heartbeat() {}

    /**
     * Returns the definition of the shell function {@code listen}. It returns when its input ends, and prints the last
     * line that was not empty; or when the input is silent for the timeout, and prints {@code expired}.
     *
     * @param timeout counted in whole seconds; zero: none
     */
    public static String listener(Duration timeout) {
        return listener(timeout, "true");
    }

    /** @param renew a command that is run several times within the timeout, and at the end of the input */
    static String listener(Duration timeout, String renew) {
        if (timeout.isZero()) {
            return UNTIL_END;
        }
        long seconds = Math.max(1, timeout.toSeconds());
        return UNTIL_END_OR_SILENCE
                .replace("TIMEOUT_SECONDS", Long.toString(seconds))
                .replace("RENEWAL_SECONDS", Long.toString(Math.max(1, seconds / RENEWALS_PER_TIMEOUT)))
                .replace("RENEW_COMMAND", renew);
    }

    /** Sends heartbeats until the process or its input ends. Each has its own thread, so none delays another. */
    public static void send(Process listening, Duration timeout) {
        if (timeout.isZero()) {
            return;
        }
        long intervalMillis = Math.min(INTERVAL_MILLIS_MAX, timeout.toMillis() / BEATS_PER_TIMEOUT_MIN);
        Daemons.start("heartbeat", () -> {
            try {
                boolean isOpen = true;
                while (isOpen && !listening.waitFor(intervalMillis, TimeUnit.MILLISECONDS)) {
                    isOpen = tell(listening, "");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Writes a line to the input of a process, and returns whether that is still open. */
    static boolean tell(Process listening, String line) {
        try {
            listening.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            listening.getOutputStream().flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
