package io.minos.scenarios.cluster.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.ClusterState;
import java.util.List;
import java.util.Optional;

/** The capability to look into the nodes' processes, which the search for hangs and leaks needs. */
public interface NodeInspection {
    /** Returns the nodes that have clients. {@link Capabilities#names} has a store's backends too. */
    List<String> nodes();

    /** Returns the nodes that each store all the data. A sharded store and one with backends have none. */
    default List<String> replicas() {
        return List.of();
    }

    List<RunningNode> runningNodes();

    ClusterState state();

    Optional<JsonNode> profile();

    Capabilities capabilities();
}
