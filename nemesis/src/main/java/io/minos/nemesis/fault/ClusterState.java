package io.minos.nemesis.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a cluster is at now. Asked many times a second, and only for what a fault waits for; empty where nobody can tell. */
public interface ClusterState {
    /** Nobody can tell anything. */
    ClusterState UNKNOWN = new ClusterState() {};

    /** @param age how long ago it was elected, at most */
    record Reign(String leader, long term, Duration age) {}

    default Optional<Reign> reign() {
        return Optional.empty();
    }

    /** By follower, how many of the committed entries it has yet to apply. */
    default Map<String, Long> lags() {
        return Map.of();
    }

    /** The followers that a snapshot is on its way to, and that are there to take it. */
    default List<String> snapshotReceivers() {
        return List.of();
    }

    /**
     * Returns whether every node has served a write and a read that were sent after the first of a series of calls.
     * The series ends with the answer true.
     */
    default boolean hasRecovered() {
        return false;
    }

    /** Waits briefly for the event that begins this moment. */
    default Optional<Moment.Seen> await(Moment.OnEvent moment) {
        return Optional.empty();
    }

    /** When the first of the leases that clients hold runs out, unless it is renewed. */
    default Optional<Duration> leaseEnds() {
        return Optional.empty();
    }
}
