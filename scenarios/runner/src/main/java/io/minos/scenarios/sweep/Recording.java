package io.minos.scenarios.sweep;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.nemesis.disk.crash.DiskJournal;
import io.minos.scenarios.run.load.Phase;
import java.util.List;
import java.util.Optional;

/**
 * A run or a recovery, with everything that its nodes did to their files.
 *
 * @param originNanos when the history began, by {@link System#nanoTime}
 */
record Recording(History history, long originNanos, CrashWindow window) {
    /** An earlier crash leaves the checks nothing to judge. */
    private static final int OPERATIONS_MIN = 30;

    /** Returns a run that may crash during its load. */
    static Recording ofRun(History history, long originNanos, List<DiskJournal> journals) {
        long loadNanos = nanosOf(Phase.LOAD, history);
        long fromNanos = history.operations().stream()
                .filter(operation -> operation.invokedNanos() >= loadNanos)
                .filter(operation -> operation.ofLoad() && operation.ok())
                .limit(OPERATIONS_MIN)
                .mapToLong(Operation::completedNanos)
                .max()
                .orElse(loadNanos);
        return new Recording(
                history,
                originNanos,
                new CrashWindow(
                        journals,
                        originNanos + fromNanos,
                        originNanos + nanosOf(Phase.HEAL, history),
                        Acknowledgements.in(history, originNanos),
                        Optional.empty()));
    }

    /** Returns a recovery that may crash until its final reads begin. */
    static Recording ofRecovery(History history, long originNanos, List<DiskJournal> journals, ClusterCrash first) {
        return new Recording(
                history,
                originNanos,
                new CrashWindow(
                        journals,
                        originNanos,
                        originNanos + nanosOf(Phase.FINAL, history),
                        Acknowledgements.in(history, originNanos),
                        Optional.of(first)));
    }

    private static long nanosOf(Phase phase, History history) {
        return history.events()
                .get((int) history.phaseIndex(phase.text()).orElseThrow())
                .timeNanos();
    }

    /** Returns when the load began, by {@link System#nanoTime}. */
    long loadNanos() {
        return originNanos + nanosOf(Phase.LOAD, history);
    }

    List<DiskJournal> journals() {
        return window.journals();
    }

    /** Returns a file that changed without the recorder seeing how. */
    Optional<String> unseen() {
        return journals().stream().flatMap(journal -> journal.unseen().stream()).findFirst();
    }
}
