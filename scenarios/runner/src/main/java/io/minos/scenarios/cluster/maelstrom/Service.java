package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Something that nodes may ask, one at a time. */
@FunctionalInterface
interface Service {
    /** @param client who asks */
    ObjectNode answer(String client, ObjectNode request);
}
