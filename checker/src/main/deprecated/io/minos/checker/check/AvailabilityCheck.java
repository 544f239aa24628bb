package io.minos.checker.check;

/** @deprecated get the check by its name from {@link io.minos.checker.registry.CheckRegistry#named} */
@Deprecated
public final class AvailabilityCheck extends ForwardingCheck {
    public static final String NAME = io.minos.checker.internal.service.AvailabilityCheck.NAME;
    public static final String LIMITS = io.minos.checker.internal.service.AvailabilityCheck.LIMITS;

    public AvailabilityCheck() {
        super(new io.minos.checker.internal.service.AvailabilityCheck());
    }
}
