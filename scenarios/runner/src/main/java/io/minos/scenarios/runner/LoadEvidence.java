package io.minos.scenarios.runner;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.internal.evidence.EnoughEvidence;
import io.minos.scenarios.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Says when a load has done enough. Minos's own tests set {@value #PROPERTY}: their loads of a second or two then go on
 * until they have their evidence, however busy the machine is.
 */
final class LoadEvidence {
    static final String PROPERTY = "minos.untilEvidence";
    static final Duration WITHIN = Duration.ofSeconds(45);

    private static final int REQUESTS_ENOUGH = 500;
    private static final long LOOK_NANOS = Duration.ofMillis(300).toNanos();

    private final Path history;
    private final Progress progress;
    private final double requestsMin;
    private long nextLookNanos = System.nanoTime();

    /** The load begins now. */
    LoadEvidence(Scenario scenario, Path history, Progress progress) {
        this.history = history;
        this.progress = progress;
        requestsMin = progress.invocations() + Math.min(REQUESTS_ENOUGH, scenario.rate() * scenario.duration().toMillis() / 2000);
    }

    static boolean isAwaited() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Returns whether half of the planned requests were sent, and each workload has what {@code evidence} demands of it. */
    boolean suffices() {
        if (progress.invocations() < requestsMin || System.nanoTime() - nextLookNanos < 0) {
            return false;
        }
        boolean suffices = EnoughEvidence.isInLoad(HistoryReader.read(history));
        nextLookNanos = System.nanoTime() + LOOK_NANOS;
        return suffices;
    }
}
