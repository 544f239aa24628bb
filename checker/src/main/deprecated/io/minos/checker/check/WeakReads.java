package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class WeakReads extends ForwardingCheck {
    public WeakReads(Guarantees.Reads level) {
        super(new io.minos.checker.internal.weak.WeakReads(level));
    }
}
