package io.minos.scenarios.runner;

import io.minos.scenarios.load.Phase;

/** Waits until every node serves again. */
final class RecoveryPhase {
    private RecoveryPhase() {}

    /** Returns whether every node recovered. */
    static boolean perform(PhaseLog phases, LoadDriver load) throws InterruptedException {
        phases.enter(Phase.RECOVERY);
        return load.awaitRecovery();
    }
}
