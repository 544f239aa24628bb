package io.minos.nemesis.command;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.process.Shell;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the evidence of a command's fault on one node holds for as long as the fault should last. It has a thread
 * of its own, so that a slow check never holds up a heal. Thread-safe.
 *
 * <p>A crash is exempt: the fault is complete when the process has ended, and a supervisor may restart it at any time.
 */
final class EvidenceWatch {
    /** The evidence is checked so many times during a fault, and may miss one such part of the fault's length. */
    private static final int PARTS = 10;

    private static final Duration PERIOD_MIN = Duration.ofMillis(200);
    private static final Duration PERIOD_MAX = Duration.ofSeconds(2);
    private static final long CONFIRM_AFTER_MILLIS = 100;

    /** Succeeds while the fault shows. */
    interface Check {
        Shell.Ended run() throws IOException;
    }

    private final String node;
    private final Duration planned;
    private final ProcessEnd process;
    /** The earliest time at which the fault can have begun. */
    private volatile long onsetNanos = System.nanoTime();

    private volatile boolean stopped;
    private @Nullable Thread toInterrupt;
    private @Nullable Evidence finding;

    /**
     * Must be created right before the inject command starts.
     *
     * @param planned how long the fault should last; zero means until it is healed
     */
    EvidenceWatch(String node, Duration planned, ProcessEnd process) {
        this.node = node;
        this.planned = planned;
        this.process = process;
    }

    /** Notes that a look which began at this time has found no evidence yet. */
    void absentAt(long nanos) {
        process.look();
        onsetNanos = nanos;
    }

    /** Begins to repeat an evidence command that has just succeeded. */
    synchronized void followCommand(Check command) {
        toInterrupt = Daemons.start("nemesis-evidence", () -> follow(command, false));
    }

    /** Begins to check that a node stays silent. The check is never interrupted, since it shares the store's client. */
    void followSilence(Check silence) {
        Daemons.start("nemesis-evidence", () -> follow(silence, true));
    }

    /** Returns whether the fault has been in force for as long as it should. */
    boolean hasLasted() {
        return !planned.isZero()
                && System.nanoTime() - onsetNanos >= planned.minus(period()).toNanos();
    }

    private Duration period() {
        long nanos = planned.isZero() ? PERIOD_MAX.toNanos() / 2 : planned.toNanos() / PARTS;
        return Duration.ofNanos(Math.max(PERIOD_MIN.toNanos(), Math.min(PERIOD_MAX.toNanos(), nanos)));
    }

    private void follow(Check check, boolean isSilence) {
        process.look();
        while (Deadline.pause(period().toMillis()) && !stopped && !hasLasted()) {
            Shell.Ended looked = attempt(check);
            long lastedNanos = System.nanoTime() - onsetNanos;
            boolean early = !hasLasted();
            boolean crashed = process.look();
            // A single failure may be the check's own, such as a dropped connection.
            if (early
                    && !looked.succeeded()
                    && Deadline.pause(CONFIRM_AFTER_MILLIS)
                    && !stopped
                    && !attempt(check).succeeded()) {
                report(judged(lastedNanos, looked, crashed, isSilence));
                return;
            }
        }
    }

    private static Shell.Ended attempt(Check check) {
        try {
            return check.run();
        } catch (IOException | RuntimeException e) {
            return new Shell.Ended(false, String.valueOf(e.getMessage()));
        }
    }

    private Evidence judged(long lastedNanos, Shell.Ended looked, boolean crashed, boolean isSilence) {
        String stop = node + ": the evidence stopped after " + seconds(lastedNanos) + " (" + looked.words() + ")";
        if (crashed) {
            return Evidence.note("evidence", stop + ", when the node had come back from the end of its process");
        } else if (isSilence && process.mayBeHidden()) {
            return Evidence.note("evidence", stop + ", which is right if the command has restarted the node");
        }
        String remedy = planned.isZero()
                ? "until the load ends; make it last until heal, or give it a for"
                : seconds(planned.toNanos()) + "; make it last until heal, or shorten its for";
        return Evidence.against(
                        "evidence",
                        stop + ", and the fault should last " + remedy
                                + (isSilence ? ", or give it an evidence command" : ""))
                .stating(EvidenceFacts.of(EvidenceKind.ENDED_EARLY));
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    private synchronized void report(Evidence found) {
        if (!stopped) finding = found;
    }

    /** Returns what the watch has found since the last call. */
    synchronized Optional<Evidence> take() {
        Optional<Evidence> found = Optional.ofNullable(finding);
        finding = null;
        return found;
    }

    /** Must be called before the heal begins. What a check finds from now on is discarded. */
    synchronized void stop() {
        stopped = true;
        if (toInterrupt != null) toInterrupt.interrupt();
    }
}
