package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class LinearizableRegister extends ForwardingCheck {
    public LinearizableRegister() {
        super(new io.minos.checker.linear.internal.check.LinearizableRegister());
    }
}
