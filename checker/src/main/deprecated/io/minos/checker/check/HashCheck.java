package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class HashCheck extends ForwardingCheck {
    public HashCheck() {
        super(new io.minos.checker.internal.etcd.admin.HashCheck());
    }
}
