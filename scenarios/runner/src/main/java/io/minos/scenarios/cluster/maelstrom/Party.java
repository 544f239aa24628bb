package io.minos.scenarios.cluster.maelstrom;

import io.minos.scenarios.scenario.maelstrom.Message;

/** Whoever takes messages from the {@link Network}: a node, a client or a service. */
@FunctionalInterface
public interface Party {
    /** Returns at once; on any thread. */
    void take(Message message);
}
