package io.minos.nemesis.cluster;

import io.minos.nemesis.process.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The nodes of a cluster: the one capability that every cluster has. Every call ends within its deadline. */
public interface Nodes {

    /** Returns their names in the order of the scenario. */
    List<String> nodes();

    /** Returns whether the node answers a request that needs no other node, sent past all network faults. */
    boolean answers(String node, Duration deadline);

    /** Returns false if {@link #answers} has only an ordinary read for this node, which may wait for its peers. */
    default boolean answersAlone(String node) {
        return true;
    }

    /** Returns those of the nodes that have no clients; empty in most stores. */
    default List<String> backends() {
        return List.of();
    }

    /** Returns those of the nodes that keep data. */
    default List<String> withData() {
        return backends().isEmpty() ? nodes() : backends();
    }

    /** Returns a slot for one more node. Clients do not use it, and no fault is aimed at it. */
    default Optional<String> spare() {
        return Optional.empty();
    }

    /** Returns the name or address of the node's machine, as commands take it. */
    default String host(String node) {
        return "127.0.0.1";
    }

    /** Returns the port on which the node itself listens for clients, if it has one. */
    default OptionalInt port(String node) {
        return OptionalInt.empty();
    }

    /** Returns how commands reach the node's machine. */
    default Host machine(String node) {
        return Host.HERE;
    }

    /** Returns the directory for the output of the commands that faults run. It is created when one runs. */
    default Path commandOutputs() {
        return Path.of(
                System.getProperty("java.io.tmpdir"),
                "minos-commands-" + ProcessHandle.current().pid());
    }
}
