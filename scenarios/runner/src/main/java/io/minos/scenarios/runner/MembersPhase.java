package io.minos.scenarios.runner;

import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.liveness.internal.MemberProof;
import java.time.Duration;

/** Has each member of a recovered cluster show that it replicates again. An existing cluster is left alone. */
final class MembersPhase {
    private MembersPhase() {}

    /** @param timeout of one write */
    static void perform(RunContext run, Duration timeout, boolean isMajorityFirst) throws InterruptedException {
        if (run.phases.hangs().isEmpty() || !(run.cluster instanceof SystemUnderTest system)) return;
        var proof = new MemberProof(run.phases.hangs().get(), system, run.facts, timeout);
        if (!proof.isDue()) return;
        run.progress.because("each member must be part of a bare majority that commits a write");
        proof.perform(isMajorityFirst);
    }
}
