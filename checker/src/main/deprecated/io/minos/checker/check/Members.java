package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Members extends ForwardingCheck {
    public Members() {
        super(new io.minos.checker.internal.etcd.admin.Members());
    }
}
