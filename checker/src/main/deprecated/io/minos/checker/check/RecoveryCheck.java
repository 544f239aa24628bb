package io.minos.checker.check;

import java.time.Duration;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class RecoveryCheck extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.liveness.RecoveryCheck.NAME;
    public static final Duration BOUND = io.minos.checker.internal.liveness.RecoveryCheck.BOUND;

    public RecoveryCheck() {
        super(new io.minos.checker.internal.liveness.RecoveryCheck());
    }
}
