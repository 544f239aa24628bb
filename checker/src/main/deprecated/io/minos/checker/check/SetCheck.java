package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class SetCheck extends ForwardingCheck {
    public SetCheck() {
        super(new io.minos.checker.internal.workload.set.SetCheck());
    }
}
