package io.minos.scenarios.launch;

import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.run.RunActivity;
import io.minos.scenarios.run.ageing.StateCollection;
import io.minos.scenarios.run.hold.Hold;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a search has to say in one of its runs.
 *
 * @param nodesStopped may be called before the judgement, as soon as another cluster can start
 * @param isTimeUp ends the load, or a sweep, early
 * @param isKnown says of a finding's id whether the search has it already, so that a sweep goes on beside it
 * @param footprint is to observe the cluster
 * @param hold is present if the run is to hold its cluster at the first violation
 * @param activity is told whether the run is under load
 * @param states from which an aged run may start, and to which it may add
 * @param recoveryBound replaces the one of the store's profile
 */
public record RunControl(
        Runnable nodesStopped,
        BooleanSupplier isTimeUp,
        Predicate<String> isKnown,
        Optional<ClusterFootprint> footprint,
        Optional<Hold> hold,
        RunActivity activity,
        Optional<StateCollection> states,
        Optional<Duration> recoveryBound) {
    static final RunControl NONE = new RunControl(() -> {}, () -> false, id -> false, Optional.empty());

    public RunControl(
            Runnable nodesStopped,
            BooleanSupplier isTimeUp,
            Predicate<String> isKnown,
            Optional<ClusterFootprint> footprint) {
        this(
                nodesStopped,
                isTimeUp,
                isKnown,
                footprint,
                Optional.empty(),
                new RunActivity(System::nanoTime),
                Optional.empty(),
                Optional.empty());
    }

    RunControl holdingBy(@Nullable Hold atViolation) {
        return new RunControl(
                nodesStopped,
                isTimeUp,
                isKnown,
                footprint,
                Optional.ofNullable(atViolation),
                activity,
                states,
                recoveryBound);
    }

    static RunControl observedBy(Optional<ClusterFootprint> footprint) {
        return ofTrial(footprint, Optional.empty());
    }

    static RunControl ofTrial(Optional<ClusterFootprint> footprint, Optional<Duration> recoveryBound) {
        return new RunControl(
                () -> {},
                () -> false,
                id -> false,
                footprint,
                Optional.empty(),
                new RunActivity(System::nanoTime),
                Optional.empty(),
                recoveryBound);
    }
}
