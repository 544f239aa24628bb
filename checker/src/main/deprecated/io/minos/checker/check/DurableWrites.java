package io.minos.checker.check;

import io.minos.checker.history.History;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class DurableWrites extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.durability.DurableWrites.NAME;

    public DurableWrites() {
        super(new io.minos.checker.internal.durability.DurableWrites());
    }

    public static boolean lacksFinalReads(History history) {
        return io.minos.checker.internal.durability.DurableWrites.lacksFinalReads(history);
    }
}
