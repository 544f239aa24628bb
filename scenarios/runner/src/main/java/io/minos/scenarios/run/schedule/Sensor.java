package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.Optional;

/** Looks for one sign, for a trigger, an episode or a storm. Signs count from the first look on. For one lane. */
public interface Sensor extends ClusterState, AutoCloseable {
    Duration EVENT_WITHIN = Duration.ofMillis(50);

    /** Returns the sign if it has shown. This may wait for it briefly. */
    Optional<Moment.Seen> look();

    @Override
    default Optional<Moment.Seen> await(Moment.OnEvent moment) {
        return look();
    }

    @Override
    default void close() {}

    /** Returns a sensor for a request or a log line, unless the event cannot be seen. */
    static Optional<Sensor> of(Moment.OnEvent event, Faults faults) {
        return faults.sensor(event).map(events -> new Sensor() {
            private Duration patience = Duration.ZERO;

            @Override
            public Optional<Moment.Seen> look() {
                Optional<Moment.Seen> seen = events.await(patience);
                patience = EVENT_WITHIN;
                return seen;
            }

            @Override
            public void close() {
                events.close();
            }
        });
    }
}
