package io.minos.checker.internal;

/** Says where the nodes of a run were, from the field {@code hosts} of its run event. */
public final class RunPlace {
    /** What follows a node's name in that field if the node is in a network namespace of this machine. */
    public static final String IN_NAMESPACE = ": a network namespace, ";

    private RunPlace() {}

    /** Returns whether the nodes ran on other machines, with those machines' clocks and programs. */
    public static boolean isRemote(String hosts) {
        return !hosts.isEmpty() && !hosts.contains(IN_NAMESPACE);
    }
}
