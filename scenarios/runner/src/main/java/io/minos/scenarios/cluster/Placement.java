package io.minos.scenarios.cluster;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A {@code Place} that was set up for one cluster: where its nodes run, and what connects them. It is opened before
 * the nodes start, and closed after they have ended.
 */
interface Placement extends Closeable {
    /** In the scenario's order; after them a spare one, if a fault needs it. */
    List<NodePlace> places();

    /** Returns the place with the addresses that the nodes have now. Minos itself can always dial the given ones. */
    default NodePlace current(NodePlace place) {
        return place;
    }

    /**
     * The node's process, not started yet.
     *
     * @param unset variables of our environment that it does not get
     * @param log gets its output
     * @param onExit see {@link NodeProcess}
     */
    NodeProcess process(
            NodePlace place, StartLine start, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit);

    /** Returns the store's nodes at these places. */
    default StoreNodes nodes(ClusterSpec spec, List<NodePlace> places, Predicate<String> runs, Journal journal)
            throws IOException {
        return spec.program().nodes(places, runs, journal, spec.directory());
    }

    /** Starts all nodes if this place has an order of its own for that, and returns whether it has. */
    default boolean startsNodes(Consumer<String> delays) throws IOException {
        return false;
    }

    /** Returns the name and the id of the image that the node's container has now, if the node is a container. */
    default Optional<String> image(String node) {
        return Optional.empty();
    }

    /** Returns a number by which a node sorts after the nodes that it depends on. */
    default int startRank(String node) {
        return 0;
    }

    /** Waits for a while until the nodes on which this one depends are up, when all of them start again. */
    default void awaitDependencies(String node) throws IOException {}

    /** Returns the nodes of which this one is a client. It may exit when they fail, and it is stopped before them. */
    default List<String> dependencies(String node) {
        return List.of();
    }

    /** What a node's restart policy does after an exit. */
    record Restart(String policy, Duration delay) {}

    /** Takes an unexpected exit, and returns the restart if the node has a policy that applies to it. */
    default Optional<Restart> restartAfter(String node, int status) {
        return Optional.empty();
    }

    /** @throws IOException if Minos may have missed a crash, or has failed to keep up what the nodes depend on */
    default void requireIntact() throws IOException {}

    /** Where clients reach the node, on the way that faults can hit. */
    InetSocketAddress entrance(String node);

    default Host machine(String node) {
        return Host.HERE;
    }

    /** Sets whether connections between nodes are closed at once. It does nothing where Minos has no proxies. */
    default void refusePeers(boolean refused) {}

    /** That machine's, as commands take it. */
    default String address(String node) {
        return "127.0.0.1";
    }

    /** The directory with the node's data, as commands on its machine see it. */
    Path data(String node);

    /** Returns the files of a stopped node, whose log has this pattern. */
    default StoppedFiles files(String node, String log) {
        return new StoppedFiles(machine(node), data(node), log);
    }

    /** Returns a directory for the node's certificate, on its machine; it is removed with the data. */
    Path certificates(String node);

    /** Whether this process sees the nodes' data too. */
    default boolean seesData() {
        return true;
    }

    /** Copies the node's data to this machine. */
    default void fetch(String node, Path to) throws IOException {
        FileTrees.copy(data(node), to);
    }

    /** Returns where Minos announces its own connections to the nodes. */
    default DirectAccess directAccess() {
        return DirectAccess.UNWATCHED;
    }

    /** Has the started nodes do some work, and returns traffic between them that network faults would miss. */
    default Optional<String> bypass(Runnable work) throws IOException {
        return Optional.empty();
    }

    /** Returns the cluster with the capabilities of this place added: its network, and its disks if it has any. */
    Capabilities stackOn(Capabilities cluster);

    /** For the report: how the network and the disks are made. */
    Map<String, String> facts();

    /** Returns why this running node will never serve here, as words that follow its name; empty if it still may. */
    default Optional<String> unreachable(NodePlace node) throws IOException {
        return Optional.empty();
    }

    /** Why a cluster may not form although its nodes run; empty when nothing speaks for it. */
    default String suspicion() throws IOException {
        return "";
    }

    /** Removes the nodes' data; from any thread, and may be called again. */
    @Override
    void close() throws IOException;
}
