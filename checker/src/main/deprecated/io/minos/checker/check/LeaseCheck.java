package io.minos.checker.check;

import java.time.Duration;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class LeaseCheck extends ForwardingCheck {
    public static final String RENEWED_BY_USE = io.minos.checker.internal.lease.LeaseCheck.RENEWED_BY_USE;

    public LeaseCheck() {
        super(new io.minos.checker.internal.lease.LeaseCheck());
    }

    public LeaseCheck(double drift, Duration endBound) {
        super(new io.minos.checker.internal.lease.LeaseCheck(drift, endBound));
    }
}
