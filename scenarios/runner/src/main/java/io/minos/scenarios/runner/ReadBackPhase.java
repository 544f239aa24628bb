package io.minos.scenarios.runner;

import io.minos.scenarios.load.Phase;

/** Reads back all that was written, and asks for stack dumps if a node is down or behind. */
final class ReadBackPhase {
    private ReadBackPhase() {}

    static void perform(PhaseLog phases, LoadDriver load, boolean recovered) throws InterruptedException {
        phases.enter(Phase.FINAL);
        load.alsoReadBack(phases.answeredProbes());
        load.readFinalState(recovered);
        if (!recovered || load.sawNodesDiffer()) {
            phases.hangs().ifPresent(monitor ->
                    monitor.dumpAtEnd(recovered ? "the nodes did not converge" : "a node did not recover"));
        }
    }
}
