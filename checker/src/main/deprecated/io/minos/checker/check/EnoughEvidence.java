package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class EnoughEvidence extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.evidence.EnoughEvidence.NAME;
    public static final String WORKLOADS = io.minos.checker.internal.evidence.EnoughEvidence.WORKLOADS;

    public EnoughEvidence() {
        super(new io.minos.checker.internal.evidence.EnoughEvidence());
    }
}
