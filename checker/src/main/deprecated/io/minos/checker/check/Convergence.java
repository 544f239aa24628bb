package io.minos.checker.check;

import java.time.Duration;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Convergence extends ForwardingCheck {
    public static final String ONE_MEMBER = io.minos.checker.internal.durability.Convergence.ONE_MEMBER;

    public Convergence() {
        super(new io.minos.checker.internal.durability.Convergence());
    }

    public Convergence(Duration catchUp) {
        super(new io.minos.checker.internal.durability.Convergence(catchUp));
    }
}
