package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Compactions extends ForwardingCheck {
    public static final String COMPACTS_ITSELF = io.minos.checker.internal.revision.Compactions.COMPACTS_ITSELF;

    public Compactions() {
        super(new io.minos.checker.internal.revision.Compactions());
    }
}
