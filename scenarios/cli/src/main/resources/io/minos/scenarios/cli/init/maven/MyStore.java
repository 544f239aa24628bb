package com.example;

import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SimpleStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;

/** Tells Minos how to start a node and how to talk to it. docs/java-store.md lists the optional methods. */
public final class MyStore extends SimpleStore<Socket> {
    @Override
    public String name() {
        return "NAME";
    }

    /** A node listens at client() and peer(), and reaches the members at peers(). */
    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return javaCommand(Server.class, node.name(), node.data(), node.client(), node.peer(), node.peers().values());
    }

    @Override
    public Socket connect(InetSocketAddress address) throws IOException {
        return new Socket(address.getAddress(), address.getPort());
    }

    /** An exception leaves the operation indeterminate. Throw RefusedException if it certainly had no effect. */
    @Override
    public Object call(Socket node, String key, Object op) throws IOException {
        return Server.add(node, key, op instanceof Tally.Add add ? add.amount() : 0);
    }
}
