package io.minos.scenarios.run.episode;

import io.minos.scenarios.run.schedule.FaultScheduler;
import java.util.OptionalDouble;

/** The clients' part in rounds. The defaults are for a load that Minos does not generate. Thread-safe. */
public interface EpisodeClients {
    /** Returns how many writes have been acknowledged so far. */
    long writes();

    /** Sets the rate of the workloads that write, which may be zero. Empty restores the scenario's rate. */
    default void pace(OptionalDouble perSecond) {}

    /** Sets that rate to a multiple of the scenario's, unless the run measures its outages and latencies. */
    default void scale(double factor) {}

    /** Sends one large value through a node, and returns how many bytes the node took. */
    default int pad(String node) {
        return 0;
    }

    /** Ends a series of calls of {@link #pad}. */
    default void endPadding() {}

    /** Reads some keys that were written during the episode, through a node. */
    default void readBack(String node) {}

    /** Has the load read the objects that were written last through a node, and returns at once. */
    default void readAt(String node) {}

    /** Notes that the nodes have been probed since this time, by {@link System#nanoTime}, and did not all serve. */
    default void probedInVain(long sinceNanos) {}

    /** Pauses the writes, and compares what the nodes hold. */
    default NodeComparison.Result compareNodes(FaultScheduler scheduler) {
        return NodeComparison.NONE;
    }
}
