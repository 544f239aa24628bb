package io.minos.checker.check;

import io.minos.checker.internal.etcd.ApiErrors;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class ApiCheck extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.etcd.api.ApiCheck.NAME;
    public static final String TXN_OPERATIONS_MAX = io.minos.checker.internal.etcd.api.ApiCheck.TXN_OPERATIONS_MAX;
    public static final String REQUEST_BYTES_MAX = io.minos.checker.internal.etcd.api.ApiCheck.REQUEST_BYTES_MAX;

    public ApiCheck() {
        super(new io.minos.checker.internal.etcd.api.ApiCheck());
    }

    public static boolean isAboutTheRequest(String error) {
        return ApiErrors.contains(error);
    }
}
