package io.minos.checker.check;

import io.minos.checker.history.History;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class HeldBackRequests extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.etcd.api.HeldBackRequests.NAME;
    public static final String PHASE = io.minos.checker.internal.etcd.api.HeldBackRequests.PHASE;

    public HeldBackRequests() {
        super(new io.minos.checker.internal.etcd.api.HeldBackRequests());
    }

    public static History without(History history) {
        return io.minos.checker.internal.etcd.api.HeldBackRequests.without(history);
    }
}
