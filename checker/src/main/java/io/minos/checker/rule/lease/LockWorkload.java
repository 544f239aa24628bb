package io.minos.checker.rule.lease;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Locks that are built from leases and keys, and writes that they guard. */
public record LockWorkload(
        int share,
        @Meaning("This many locks are in use at a time.") int locks,

        @Meaning(min = 2, value = "This many contenders compete for each lock.")
        int contendersPerLock,

        @Meaning("The contenders' leases have this time to live.")
        int ttlSeconds,

        @Meaning(
                min = 0,
                max = 100,
                value = "This percentage of a lock's owners sleeps until another owner has"
                        + " written the guarded value. The sleeper's late write must fail if it is fenced, that is,"
                        + " conditional on still owning the lock.")
        int dozePercent,

        @Meaning("With `true`, a late write that is not fenced and succeeds is a violation. By default it is allowed,"
                + " because no lock with a lease can prevent it.")
        boolean strict)
        implements WorkloadDefinition {
    public LockWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("locks", locks);
        WorkloadBounds.positive("ttlSeconds", ttlSeconds);
        if (contendersPerLock < 2) {
            throw new IllegalArgumentException("contendersPerLock must be 2 or more, not " + contendersPerLock);
        }
        if (dozePercent < 0 || dozePercent > 100) {
            throw new IllegalArgumentException("dozePercent must be 0 to 100, not " + dozePercent);
        }
    }

    public LockWorkload() {
        this(2, 2, 3, 2, 0, false);
    }

    @Override
    public String prefix() {
        return "k/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LOCK_TRY, F.LOCK_RELEASE);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return LockGenerator.of(
                prefix(),
                locks,
                contendersPerLock,
                ttlSeconds,
                dozePercent,
                Stream.of(F.GUARDED_READ, F.GUARDED_WRITE, F.RANGE).allMatch(supports));
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(
                drift -> drift.isEmpty() ? new LockCheck() : new LockCheck(drift.getAsDouble()),
                F.LOCK_TRY,
                List.of()));
    }

    @Override
    public void describeIn(ObjectNode run) {
        if (strict) run.put(LockCheck.STRICT, true);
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
                9,
                0.1,
                dice -> new LockWorkload(
                        2, dice.between(1, 2), dice.between(2, 4), 2, dice.pick(List.of(0, 0, 10)), false));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(
                0.25,
                dice -> new LockWorkload(
                        dice.between(1, 3),
                        dice.between(1, 2),
                        dice.between(2, 4),
                        dice.between(1, 3),
                        dice.between(0, 20),
                        false));
    }
}
