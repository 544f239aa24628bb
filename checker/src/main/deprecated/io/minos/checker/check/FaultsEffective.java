package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class FaultsEffective extends ForwardingCheck {
    public FaultsEffective() {
        super(new io.minos.checker.internal.evidence.FaultsEffective());
    }
}
