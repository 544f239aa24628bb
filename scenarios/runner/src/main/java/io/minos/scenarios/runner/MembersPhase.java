package io.minos.scenarios.runner;

import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.liveness.internal.MemberProof;
import java.time.Duration;
import java.util.Optional;

/** Has each member of a recovered cluster show that it replicates again. An existing cluster is left alone. */
final class MembersPhase {
    private MembersPhase() {}

    /**
     * Returns whether the members were tried.
     *
     * @param timeout of one write
     */
    static boolean perform(RunContext run, Duration timeout, boolean isMajorityFirst) throws InterruptedException {
        Optional<SystemUnderTest> system = run.cluster.capability(SystemUnderTest.class);
        if (run.wasHeld() || run.phases.hangs().isEmpty() || system.isEmpty()) return false;
        var proof = new MemberProof(run.phases.hangs().get(), system.get(), run.facts, timeout);
        if (!proof.isDue()) return false;
        run.progress.because("each member must be part of a bare majority that commits a write");
        proof.perform(isMajorityFirst);
        return true;
    }
}
