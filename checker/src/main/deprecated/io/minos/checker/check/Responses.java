package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class Responses extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.response.Responses.NAME;

    public Responses() {
        super(new io.minos.checker.internal.response.Responses());
    }
}
