package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class RevisionMonotonic extends ForwardingCheck {
    public static final String SHARED = io.minos.checker.internal.revision.RevisionMonotonic.SHARED;
    public static final String SPARSE = io.minos.checker.internal.revision.RevisionMonotonic.SPARSE;

    public RevisionMonotonic() {
        super(new io.minos.checker.internal.revision.RevisionMonotonic());
    }
}
