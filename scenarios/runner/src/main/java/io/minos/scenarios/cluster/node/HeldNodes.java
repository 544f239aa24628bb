package io.minos.scenarios.cluster.node;

import io.minos.client.operation.Operation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The capability to leave the nodes to a person, and to end them afterwards. */
public interface HeldNodes {
    /** Returns all nodes, with a store's backends. */
    List<String> names();

    List<RunningNode> runningNodes();

    /** Returns the node's data directory, as commands on its host see it. */
    Path data(String node);

    Path log(String node);

    /** Returns a line for a shell that sends this read to the node, if the store has one. */
    Optional<String> shellCommand(String node, Operation read);

    /** Keeps restart policies from starting a node. */
    void stopRestarts();

    /** Kills the nodes, and starts none again. Their data stays until the cluster is closed. */
    void abandonNodes();
}
