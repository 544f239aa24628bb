package io.minos.checker.certificate.search;

import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Deviation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something that a step can make happen: an operation, an expiry, or an effect of an operation that deviates. */
final class Candidate {
    /** Of a deviation, the step without its fault, which depends on the time. */
    final CertificateStep step;

    final @Nullable RecordedOperation operation;
    /** Whether the certificate must have it, because it has a response. */
    final boolean isDue;

    Footprint footprint;
    /** The revision at which it must take effect; 0 if that is open. */
    long revision;
    /** Whether its response shows that it has made a revision. */
    boolean makesRevision;
    /** Whether taking it as soon as it is possible can never be a mistake. */
    boolean isHarmless;
    /** Whether a mismatch in one of its cells can also be cured in another. */
    boolean blamesAllCells;

    boolean deletes;
    List<ValueNeeds.Need> needs = List.of();
    List<ValueNeeds.Need> supplies = List.of();
    boolean isTaken;
    /** Its place among the candidates that are due. */
    int number;

    Candidate(CertificateStep step, @Nullable RecordedOperation operation, boolean isDue, Footprint footprint) {
        this.step = step;
        this.operation = operation;
        this.isDue = isDue;
        this.footprint = footprint;
    }

    long invoked() {
        return operation == null ? Long.MIN_VALUE : operation.invoked().index();
    }

    long completed() {
        return operation == null ? Long.MAX_VALUE : operation.completed().index();
    }

    @Nullable
    Deviation deviation() {
        return step instanceof CertificateStep.Deviate deviate ? deviate.deviation() : null;
    }
}
