package io.minos.scenarios.cluster.node;

import io.minos.checker.history.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The capability of a cluster whose nodes can be restarted together, and can start on the files of another cluster. */
public interface NodeStates {
    /** Returns the data directory of each node that founds the cluster; none if they are not on this machine. */
    Map<String, Path> directories();

    /** Returns what a {@code PortLedger} must want for another cluster to get the same addresses. */
    List<Integer> ports();

    /** Returns where those nodes listen and where they dial each other, which their files may name. */
    String addresses();

    /**
     * Says that the nodes will start on files that an earlier cluster has left, so that the store is not set up again.
     *
     * @param earlier the requests that have made the keys which the run will read
     * @param keyPrefix below which the store gets all other keys; empty if they keep their names
     * @param oldPrefix of the keys that keep their names in any case
     */
    void resume(List<Action> earlier, String keyPrefix, String oldPrefix);

    /** Returns whether {@link #resume} can take a prefix for the keys. */
    boolean canRenameKeys();

    /** Kills every node, those that depend on others first. */
    void killNodes() throws IOException;

    /** Starts every node that is down, and returns when each answers. */
    void restartNodes() throws IOException;
}
