package io.minos.scenarios.cluster.internal;

import io.minos.nemesis.cluster.Capabilities;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The capability that test commands need: their own programs connect to the nodes and read the nodes' files. */
public interface CommandAccess {
    InetSocketAddress entrance(String node);

    void restartDeadNodes() throws IOException;

    Capabilities capabilities();
}
