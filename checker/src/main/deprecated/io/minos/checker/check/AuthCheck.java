package io.minos.checker.check;

import io.minos.checker.history.Action;
import io.minos.checker.internal.etcd.AuthErrors;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class AuthCheck extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.etcd.auth.AuthCheck.NAME;

    public AuthCheck() {
        super(new io.minos.checker.internal.etcd.auth.AuthCheck());
    }

    public static boolean isAboutTheCaller(String error) {
        return AuthErrors.contains(error);
    }

    public static boolean isDecision(Action request, String error) {
        return io.minos.checker.internal.etcd.auth.AuthCheck.isDecision(request, error);
    }
}
