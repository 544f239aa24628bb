package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class LongLivedKeys extends ForwardingCheck {
    public LongLivedKeys() {
        super(new io.minos.checker.internal.durability.LongLivedKeys());
    }
}
