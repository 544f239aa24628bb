package io.minos.scenarios.run.schedule;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * A timed fault with a lane that heals it when its time is over or the load ends. Its {@link Timetable} may be busy
 * with another fault then, such as a slow restart. Whichever of the two comes first performs the heal. Thread-safe.
 */
final class PunctualHeal implements Faults.Injected {
    private static final Duration UNTIL_THE_END = Duration.ofDays(3650);
    private static final long HEALED_POLL_MILLIS = 2;

    private final Faults.Injected fault;
    private final FaultScheduler scheduler;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final BooleanSupplier laneHasEnded;

    /** @param length counts from now; zero for a fault that lasts until the load ends */
    PunctualHeal(Faults.Injected fault, Duration length, FaultScheduler scheduler) {
        this.fault = fault;
        this.scheduler = scheduler;
        laneHasEnded = scheduler.lane("heal", () -> {
            scheduler.until(length.isZero() ? UNTIL_THE_END : length, FaultScheduler.POLL_MILLIS, hasBegun::get);
            if (!scheduler.leavesHealsToCaller() && !hasBegun.getAndSet(true)) fault.heal();
        });
    }

    /** Returns when the fault is healed, so that later injections keep their distance from that. */
    @Override
    public void heal() {
        if (hasBegun.getAndSet(true)) {
            scheduler.until(FaultScheduler.HEALED_WITHIN, HEALED_POLL_MILLIS, laneHasEnded);
        } else {
            fault.heal();
        }
    }

    @Override
    public String describe() {
        return fault.describe();
    }

    @Override
    public List<String> targets() {
        return fault.targets();
    }
}
