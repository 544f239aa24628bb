package io.minos.scenarios.run.schedule;

import io.minos.checker.check.profile.StoreTimes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the injections that a schedule asks for. It plays the schedule in virtual time on a cluster that always has a
 * target, and in which injecting and healing take no time.
 */
public final class PlannedInjections implements Faults {

    /** A plan with more injections and heals than this is counted too low. */
    private static final long STEPS_MAX = 1_000_000;

    private final Map<String, Long> counts = new TreeMap<>();
    private long nanos;

    private PlannedInjections() {}

    /** Returns the counts by kind. A fault that waits for a trigger is planned once, and so is each kind of a storm. */
    public static Map<String, Long> of(List<FaultSpec> specs, Duration load) {
        var ideal = new PlannedInjections();
        List<FaultSpec> repeated =
                specs.stream().flatMap(spec -> timed(spec).stream()).toList();
        specs.stream().filter(spec -> timed(spec).isEmpty()).forEach(ideal::inject);
        var timetable = new Timetable(
                repeated,
                ideal,
                ClusterState.UNKNOWN,
                load,
                StoreTimes.USUAL_RECOVERY,
                () -> ideal.nanos,
                () -> 0,
                text -> {});
        for (long steps = 0; ideal.nanos < load.toNanos() && steps < STEPS_MAX; steps++) {
            timetable.next(() -> false);
            ideal.nanos += Math.max(1, timetable.nanosUntilDue(load));
        }
        timetable.neverInjected().forEach(ideal::inject);
        return ideal.counts;
    }

    /** Returns a repeated fault without its wait for a recovery, and nothing for any other fault. */
    private static Optional<FaultSpec> timed(FaultSpec spec) {
        Trigger trigger = spec.trigger();
        if (spec.isOfStorm()) return Optional.empty();
        return trigger.repetition()
                .filter(every -> trigger.moment().isEmpty() || trigger.awaitsRecovery())
                .map(every -> new FaultSpec(
                        spec.kind(), spec.target(), spec.parameters(), every, spec.duration(), spec.optional()));
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return true;
    }

    @Override
    public Injected inject(FaultSpec spec) {
        counts.merge(spec.kind().text(), 1L, Long::sum);
        return new Injected() {
            @Override
            public String describe() {
                return "";
            }

            @Override
            public void heal() {}
        };
    }

    @Override
    public void observe() {}

    @Override
    public void healAll() {}
}
