package io.minos.scenarios.store;

/** A {@link StoreProgram} also implements this interface unless each of its nodes keeps and serves every key. */
public interface ClusterShape {
    /** Returns whether only the backends keep data. Faults of disks and files then spare the other nodes. */
    default boolean isStateless() {
        return false;
    }

    /** Returns whether each shard has a leader of its own, so that {@link StoreNodes#leaders} names several. */
    default boolean isSharded() {
        return false;
    }

    /** Returns whether a response may come from any node, and so says nothing about the node that was asked. */
    default boolean clientRouting() {
        return isSharded();
    }

    /**
     * Returns whether a node answers a serializable read from its own copy of the data, and never by asking another.
     * Otherwise Minos has each node show its recovery as part of a bare majority.
     */
    default boolean readsOwnCopies() {
        return false;
    }

    /** Returns a program's shape. A program that states none is stateless if it has backends. */
    static ClusterShape of(StoreProgram program) {
        return program instanceof ClusterShape own
                ? own
                : new ClusterShape() {
                    @Override
                    public boolean isStateless() {
                        return program.backends(1) > 0;
                    }

                    @Override
                    public boolean readsOwnCopies() {
                        return !(program instanceof SimpleStore);
                    }
                };
    }
}
