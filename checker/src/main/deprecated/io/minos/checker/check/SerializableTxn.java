package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class SerializableTxn extends ForwardingCheck {
    public SerializableTxn() {
        super(new io.minos.checker.txn.internal.check.SerializableTxn());
    }
}
