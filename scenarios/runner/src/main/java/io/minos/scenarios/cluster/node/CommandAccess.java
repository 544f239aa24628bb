package io.minos.scenarios.cluster.node;

import io.minos.nemesis.cluster.Capabilities;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The capability that test commands need: their own programs connect to the nodes and read the nodes' files. */
public interface CommandAccess {
    /** Returns the nodes that have clients. {@link Capabilities#names} has a store's backends too. */
    List<String> nodes();

    InetSocketAddress entrance(String node);

    /** Returns whether somebody else runs the nodes. Their clients may then check a node's name or certificate. */
    default boolean isExisting() {
        return false;
    }

    void restartDeadNodes() throws IOException;

    Capabilities capabilities();

    /** Returns what the commands' keys must begin with, so that they are removed from an existing cluster. */
    default String commandPrefix() {
        return "commands/";
    }
}
