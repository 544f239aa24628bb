package io.minos.checker.rule.lease;

import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Leases with keys, renewed or not, revoked or left to run out. */
public record LeaseWorkload(
        int share,
        @Meaning("This many leases are in use at a time.") int held,

        @Meaning("Clients request leases with this time to live. A store may grant more.")
        int ttlSeconds,

        @Meaning("Clients attach up to this many keys to a lease.")
        int keysPerLease,

        @Meaning("A lease is revoked or left to expire after at most this many operations.")
        int operationsPerLease)
        implements ShapedWorkload {
    public LeaseWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("held", held);
        WorkloadBounds.positive("ttlSeconds", ttlSeconds);
        WorkloadBounds.positive("keysPerLease", keysPerLease);
        WorkloadBounds.positive("operationsPerLease", operationsPerLease);
    }

    public LeaseWorkload() {
        this(2, 6, 2, 3, 40);
    }

    @Override
    public String prefix() {
        return "l/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LEASE_PUT, F.RANGE);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return LeaseGenerator.of(
                prefix(),
                held,
                ttlSeconds,
                keysPerLease,
                operationsPerLease,
                supports.test(F.LEASE_TIME_TO_LIVE) && supports.test(F.LEASES));
    }

    /** The simulator checks liveness by itself, so there the check sets no limit to the time of an expiry. */
    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(
                drift -> drift.isEmpty() ? new LeaseCheck() : new LeaseCheck(drift.getAsDouble(), Duration.ofDays(1)),
                F.LEASE_GRANT,
                List.of()));
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.NEEDS_MANY_OPERATIONS, Trait.EXPIRING_KEYS);
    }

    @Override
    public Duration leases() {
        return Duration.ofSeconds(ttlSeconds);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(
                5,
                0.45,
                dice -> new LeaseWorkload(
                        dice.between(2, 4),
                        dice.between(3, 10),
                        dice.pick(List.of(2, 2, 2, 3, 5)),
                        dice.between(1, 4),
                        (int) dice.scaled(15, 80)));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(
                0.25,
                dice -> new LeaseWorkload(
                        dice.between(1, 3), dice.between(1, 8), dice.between(1, 4), dice.between(1, 4), (int)
                                dice.scaled(10, 80)));
    }
}
