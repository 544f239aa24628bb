package io.minos.nemesis.fault;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Performs the {@link OperatorAction}s that a store declares. Minos chooses the nodes, starts and stops them, repeats
 * a change of members that fails, and looks for the effect. Each call must end within half a minute.
 */
@FunctionalInterface
public interface OperatorActions {
    /**
     * One action on one node.
     *
     * @param node the node to add, remove, promote, make the leader, snapshot, compact or defragment
     * @param via a running member to which the request can be sent, by preference the leader
     * @param data the data directory of {@code node}
     * @param keep how many revisions a compaction should keep; 0 for other actions
     */
    record Request(OperatorAction action, String node, String via, Path data, long keep) {}

    /** Sends the request once, and throws if the store refuses it. */
    void perform(Request request) throws IOException;

    /**
     * Returns the members that this node lists: for each node's name, whether it votes. A store that declares
     * {@link OperatorAction#REMOVE_MEMBER} must implement this, since a change counts only when it is listed.
     */
    default Map<String, Boolean> members(String node) throws IOException {
        throw new IOException("the store does not list its members; implement OperatorActions.members");
    }

    /**
     * Returns a value that this snapshot, compaction or defragmentation changes and the load does not, such as the
     * index of the last snapshot. The action then counts only if the value changes. Without one, its response counts.
     */
    default Optional<String> evidence(Request request) throws IOException {
        return Optional.empty();
    }

    /** Returns whether a new node must be running before it is added. By default it is added first. */
    default boolean startsBeforeAdding() {
        return false;
    }
}
