package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.fault.ClusterState;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.episode.EpisodeClients;
import io.minos.scenarios.run.liveness.LivenessClients;
import io.minos.scenarios.run.recovery.LoadDriver;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A load that Minos generates for as long as a scenario says. A {@link Run} calls it from one thread. */
public interface TimedLoad extends LoadDriver, AutoCloseable {
    /** Opens a load once the cluster serves. */
    interface Source {
        /** Adds what the judge must know about the load to the run event. */
        void describe(ObjectNode facts);

        /** Writes what the store is to hold before the load begins. */
        default void fill(Recorder recorder, ProcessIds ids, Progress progress) {}

        TimedLoad open(Recorder recorder, ProcessIds ids, SplittableRandom random, Progress progress)
                throws IOException;
    }

    /** Connects the clients. The load's time and that of the faults count from when this returns. */
    void connect(RandomGenerator random);

    /** Returns what faults with a {@code when} can wait for; it is read by the nemesis thread. */
    default ClusterState state() {
        return ClusterState.UNKNOWN;
    }

    /**
     * Sends requests until this reading of {@link System#nanoTime}. Some may still be outstanding on return.
     *
     * @param isOver ends the call early; it is asked many times a second
     */
    void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException;

    /** Returns the load's part in the majority heal and in the rounds that look for leaks. It is not for users. */
    default Optional<LivenessClients> liveness() {
        return Optional.empty();
    }

    /** Returns the load's part in episodes. It is not for users. */
    default Optional<EpisodeClients> steering() {
        return Optional.empty();
    }

    /** Gives most further requests to the workloads of these kinds, and the rest to the others in equal shares. */
    default void favour(Set<String> kinds) {}

    /** Sends no more requests, and returns when each has completed or timed out. */
    void drain() throws InterruptedException;

    @Override
    void close();
}
