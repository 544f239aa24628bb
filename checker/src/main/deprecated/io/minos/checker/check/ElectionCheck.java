package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class ElectionCheck extends ForwardingCheck {
    private ElectionCheck(Check check) {
        super(check);
    }

    public static ElectionCheck ofLocks() {
        return new ElectionCheck(io.minos.checker.internal.etcd.election.ElectionCheck.ofLocks());
    }

    public static ElectionCheck ofElections() {
        return new ElectionCheck(io.minos.checker.internal.etcd.election.ElectionCheck.ofElections());
    }
}
