package io.minos.scenarios.runner.internal.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.runner.Faults;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * What happens in a run, as far as the triggers of faults wait for it.
 *
 * @param operations counts the invocations so far
 * @param sensors opens a sensor for an event, unless the event cannot be seen
 */
public record ScheduleEvents(ClusterState state, LongSupplier operations,
        Function<Moment.OnEvent, Optional<Sensor>> sensors) {
    /** @param await waits for the next event, at most for the given time */
    public record Sensor(Function<Duration, Optional<Moment.Seen>> await, Runnable close) {}

    /** Returns the events of a real cluster, which its nemesis senses. */
    public static ScheduleEvents of(ClusterState state, LongSupplier operations, Faults faults) {
        return new ScheduleEvents(state, operations,
                event -> faults.sensor(event).map(sensor -> new Sensor(sensor::await, sensor::close)));
    }
}
