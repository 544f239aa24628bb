package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class KeyVersions extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.revision.KeyVersions.NAME;

    public KeyVersions() {
        super(new io.minos.checker.internal.revision.KeyVersions());
    }
}
