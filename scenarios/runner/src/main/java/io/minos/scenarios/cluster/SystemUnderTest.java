package io.minos.scenarios.cluster;

import io.minos.checker.verdict.Anomaly;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.ClusterState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A store that a run can judge. */
public interface SystemUnderTest extends ClusterLifecycle {
    /** Who leads, and since when. */
    record Leadership(String node, long term) {}

    /** Of the keys that the harness itself changes; no workload's begins so. */
    String OWN_PREFIX = Anomaly.PROBE_PREFIX;

    /** Whether clients can ask this of it, by the operation's name in the history. */
    default boolean answers(String f) {
        return true;
    }

    /** Whether clients can ask exactly this, as far as is known by now. */
    default boolean answers(Operation operation) {
        return answers(operation.f());
    }

    /** Returns the requests that show whether a node serves, for a store that does not support {@code read}. */
    default List<Operation> probes() {
        return List.of();
    }

    /** The checks that have nothing to say about this store. */
    default List<String> notJudged() {
        return List.of();
    }

    /** A new connection to this node, by the way clients go, where faults can hit it. */
    Store connect(String node, Duration timeout);

    /** A new connection past the faults, for what the harness itself wants to know. */
    Store connectDirectly(String node, Duration timeout);

    /** Turns authentication on, as {@link io.minos.scenarios.store.StoreNodes#enableAuthentication} does. */
    default void enableAuthentication() throws IOException {}

    /** What its nodes tell of themselves besides; asked past the faults. */
    default ClusterState state() {
        return ClusterState.UNKNOWN;
    }
}
