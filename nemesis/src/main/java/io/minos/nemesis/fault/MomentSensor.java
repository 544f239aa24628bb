package io.minos.nemesis.fault;

import io.minos.nemesis.fault.trigger.TriggerQueue;
import java.time.Duration;
import java.util.Optional;

/** Wakes one thread as soon as the event that its fault waits for has happened. */
public final class MomentSensor implements AutoCloseable {
    private final TriggerQueue queue;

    MomentSensor(TriggerQueue queue) {
        this.queue = queue;
    }

    /**
     * Waits for the next event, and then for the moment's delay. Events count from the first of a series of calls on.
     *
     * @return empty if none came in time, or the thread was interrupted
     */
    public Optional<Moment.Seen> await(Duration timeout) {
        return queue.await(timeout);
    }

    @Override
    public void close() {
        queue.close();
    }
}
