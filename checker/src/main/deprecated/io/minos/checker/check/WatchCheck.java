package io.minos.checker.check;

import java.time.Duration;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class WatchCheck extends ForwardingCheck {
    public static final String NO_ORDER = io.minos.checker.internal.watch.WatchCheck.NO_ORDER;

    public WatchCheck() {
        super(new io.minos.checker.internal.watch.WatchCheck());
    }

    public WatchCheck(Duration liveBound) {
        super(new io.minos.checker.internal.watch.WatchCheck(liveBound));
    }
}
