package io.minos.scenarios.cluster.node;

import io.minos.scenarios.store.NodePlace;
import java.util.function.UnaryOperator;

/** The nodes of a store whose commands pass on addresses or print them, and so must know when a node has moved. */
public interface AddressFollower {
    /** @param current returns a node's place with the addresses that all nodes have now */
    void follow(UnaryOperator<NodePlace> current);
}
