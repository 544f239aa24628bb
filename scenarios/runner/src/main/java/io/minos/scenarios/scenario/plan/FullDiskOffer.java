package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A disk is filled through a small mount or through the store's quota. With neither, {@code disk-full} is skipped and
 * not refused, so that the default scenario runs in an unprivileged container.
 */
record FullDiskOffer(boolean hasQuota, BooleanSupplier canMount) implements Offer {
    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        return !kind.definition().uses(Mechanism.SMALL_DISKS) || hasQuota || canMount.getAsBoolean()
                ? Optional.empty()
                : Lack.byNature("needs root or user namespaces, since the store has no quota to fill");
    }
}
