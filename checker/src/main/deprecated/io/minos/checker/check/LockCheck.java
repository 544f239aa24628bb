package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class LockCheck extends ForwardingCheck {
    public static final String STRICT = io.minos.checker.internal.lease.LockCheck.STRICT;

    public LockCheck() {
        super(new io.minos.checker.internal.lease.LockCheck());
    }

    public LockCheck(double drift) {
        super(new io.minos.checker.internal.lease.LockCheck(drift));
    }
}
