package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Isolation extends ForwardingCheck {
    public Isolation() {
        super(new io.minos.checker.txn.internal.check.Isolation());
    }
}
