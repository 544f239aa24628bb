package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class InnerPromises extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.logs.InnerPromises.NAME;
    public static final String SIMULATED = io.minos.checker.internal.logs.InnerPromises.SIMULATED;

    public InnerPromises() {
        super(new io.minos.checker.internal.logs.InnerPromises());
    }
}
