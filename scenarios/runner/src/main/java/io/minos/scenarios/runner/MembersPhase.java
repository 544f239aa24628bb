package io.minos.scenarios.runner;

import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.liveness.internal.MemberProof;
import java.time.Duration;
import java.util.Optional;

/** Has each member of a recovered cluster show that it replicates again. An existing cluster is left alone. */
final class MembersPhase {
    private MembersPhase() {}

    /** @param timeout of one write */
    static void perform(RunContext run, Duration timeout, boolean isMajorityFirst) throws InterruptedException {
        Optional<SystemUnderTest> system = run.cluster.capability(SystemUnderTest.class);
        if (run.phases.hangs().isEmpty() || system.isEmpty()) return;
        var proof = new MemberProof(run.phases.hangs().get(), system.get(), run.facts, timeout);
        if (!proof.isDue()) return;
        run.progress.because("each member must be part of a bare majority that commits a write");
        proof.perform(isMajorityFirst);
    }
}
