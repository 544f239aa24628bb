package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class SerializableReads extends ForwardingCheck {
    public SerializableReads() {
        super(new io.minos.checker.internal.weak.SerializableReads());
    }
}
