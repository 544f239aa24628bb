package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Puts a scenario's timed faults on lanes. They share one lane, and so take turns at injecting. A fault that waits for
 * an event has a lane of its own, since it must come within milliseconds. If all faults are independent, each has its
 * own lane too. No heal waits for its turn.
 */
public final class TimedLanes {
    private static final Duration POLL = Duration.ofMillis(50);
    /** A lane with a sensor spends its time waiting for that, and rests only while its fault is not due. */
    private static final Duration POLL_WITH_SENSOR = Duration.ofMillis(10);

    private static final Set<FaultKind> OF_PROCESSES = Set.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.POWER_CUT);

    /** What a lane has to tell other threads about its timetable. */
    private record Standing(boolean through, boolean played, List<FaultSpec> neverInjected) {}

    private final FaultScheduler scheduler;
    private final List<AtomicReference<Standing>> standings = new ArrayList<>();

    /**
     * The faults' times count from now.
     *
     * @param load how long it is, as the scenario says
     * @param recoveryBound how long a fault may wait for the recovery from the last one
     * @param operations counts the invocations so far
     */
    public TimedLanes(
            List<FaultSpec> specs,
            Duration load,
            Duration recoveryBound,
            FaultScheduler scheduler,
            ClusterState state,
            LongSupplier operations) {
        this.scheduler = scheduler;
        BiFunction<List<FaultSpec>, ClusterState, Timetable> timetable = (own, seen) -> new Timetable(
                        own, scheduler, seen, load, recoveryBound, scheduler::nanos, operations, scheduler::show)
                .standingStillWhile(scheduler::awaitsSteadyState)
                .healingOnLanesOf(scheduler);
        List<FaultSpec> inTurns = new ArrayList<>();
        for (FaultSpec spec : specs) {
            if (specs.stream().allMatch(TimedLanes::isIndependent)) {
                start(timetable.apply(List.of(spec), state).keepingRate(), POLL, () -> {});
                continue;
            }
            spec.trigger()
                    .event()
                    .flatMap(event -> Sensor.of(event, scheduler))
                    .ifPresentOrElse(
                            sensor -> start(timetable.apply(List.of(spec), sensor), POLL_WITH_SENSOR, sensor::close),
                            () -> inTurns.add(spec));
        }
        if (!inTurns.isEmpty()) start(timetable.apply(inTurns, state), POLL, () -> {});
    }

    /**
     * Returns whether a fault needs nothing from the others. It may miss if another takes its target, and it neither
     * takes turns nor needs healthy peers, as a change of members does.
     */
    private static boolean isIndependent(FaultSpec spec) {
        return spec.optional()
                && spec.trigger() instanceof Trigger.Every every
                && every.overlaps()
                && (spec.kind().isBetweenNodes() || spec.kind().needsClients() || OF_PROCESSES.contains(spec.kind()));
    }

    private void start(Timetable timetable, Duration period, Runnable atEnd) {
        var standing = new AtomicReference<>(new Standing(false, false, timetable.neverInjected()));
        standings.add(standing);
        boolean mayAwaitRecovery =
                timetable.neverInjected().stream().anyMatch(one -> one.trigger().awaitsRecovery());
        scheduler.lane("timed", () -> {
            try {
                while (!scheduler.isStopped()) {
                    long nextNanos = scheduler.nanos() + period.toNanos();
                    timetable.next(scheduler::isStopped);
                    if (mayAwaitRecovery) scheduler.awaitsRecovery(timetable.awaitsRecovery());
                    standing.set(
                            new Standing(timetable.areThrough(), timetable.arePlayed(), timetable.neverInjected()));
                    scheduler.rest(
                            Duration.ofNanos(Math.min(nextNanos - scheduler.nanos(), timetable.nanosUntilDue(period))));
                }
            } finally {
                atEnd.run();
            }
        });
    }

    /** Returns whether the load may end without cutting a fault short: each has had its turn, or will not have one. */
    public boolean areThrough() {
        return standings.stream().allMatch(lane -> lane.get().through());
    }

    /** Returns whether nothing is left to inject or heal before the load ends. */
    public boolean arePlayed() {
        return standings.stream().allMatch(lane -> lane.get().played());
    }

    public List<FaultSpec> neverInjected() {
        return standings.stream()
                .flatMap(lane -> lane.get().neverInjected().stream())
                .toList();
    }
}
