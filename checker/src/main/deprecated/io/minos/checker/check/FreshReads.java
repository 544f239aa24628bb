package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class FreshReads extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.weak.FreshReads.NAME;

    public FreshReads() {
        super(new io.minos.checker.internal.weak.FreshReads());
    }
}
