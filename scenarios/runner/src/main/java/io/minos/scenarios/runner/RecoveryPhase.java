package io.minos.scenarios.runner;

import io.minos.scenarios.load.Phase;

/** Waits until every node serves again. */
final class RecoveryPhase {
    private RecoveryPhase() {}

    /** Returns whether every node recovered. Only then is the load resumed. */
    static boolean perform(PhaseLog phases, LoadDriver load, boolean resume) throws InterruptedException {
        phases.enter(Phase.RECOVERY);
        boolean recovered = load.awaitRecovery();
        if (resume && recovered) {
            phases.enter(Phase.RESUMED);
            load.resume();
        }
        return recovered;
    }
}
