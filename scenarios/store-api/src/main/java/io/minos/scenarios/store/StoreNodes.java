package io.minos.scenarios.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.network.DirectAccess;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The nodes of one cluster, as Minos speaks to them. All but {@link #connect} goes past the faults, to where the nodes listen. Every
 * call ends within its time, whatever state the cluster is in. Thread-safe.
 */
public interface StoreNodes extends Closeable {
    /**
     * A new connection for a client that turns to this node.
     *
     * @param entrances where clients reach each node, by name: the node itself, or a proxy that faults can hit
     */
    Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout);

    /** Returns a new connection for Minos's own requests, which goes past the faults to where the nodes listen. */
    default Store connectDirectly(String node, Map<String, InetSocketAddress> addresses, Duration timeout) {
        return connect(node, addresses, timeout);
    }

    /**
     * Tells the flags that the nodes get, for those that clients or the setup must know. It is called before any node
     * starts.
     */
    default void useFlags(Map<String, String> flags) {}

    /**
     * Offers requests of the run's own workloads that disturb no check: a write and then a read, or fewer. A store
     * without plain keys can use them for {@link #serves}. It is called before any node starts.
     */
    default void useProbes(Supplier<List<Operation>> probes) {}

    /** Sets the share of the clients that use etcd's JSON gateway, 0 to 100. It is called before any node starts. */
    default void useGateway(int percent) {}

    /** Returns what the run's facts say about the way in which clients connect. */
    default Map<String, String> facts() {
        return Map.of();
    }

    /** Whether clients can ask this, as far as is known by now. A workload does without what it can spare: a register without deletes is still one. */
    default boolean answers(Operation operation) {
        return true;
    }

    /**
     * Offers the place where Minos announces its own connections past the proxies. A store that takes it must announce
     * all of them; in return, short-lived direct connections between its nodes are detected.
     */
    default void announceDirectAccess(Supplier<DirectAccess> to) {}

    /** Returns what counts the requests of its clients; empty if the store does not speak etcd's API. */
    default Optional<RequestCounter> requestCounter() {
        return Optional.empty();
    }

    /** Whether this node serves clients, with all that takes: a leader and a majority, for most stores. About a second. */
    boolean serves(String node);

    /** Why {@link #serves} has just said no, or yes with a reservation, for a person; empty: the node's log may tell. */
    default String reason(String node) {
        return "";
    }

    /**
     * Examines a running node that has not served for some seconds. It may change how clients connect, and with that
     * the {@link #facts}. About ten seconds at most.
     *
     * @return why waiting is useless, in words that follow the node's name; empty if it may still come to serve
     */
    default Optional<String> diagnose(String node) {
        return Optional.empty();
    }

    /** Whether the node itself answers what needs no other node. */
    boolean answers(String node, Duration within);

    /**
     * Returns false if {@link #answers(String, Duration)} has only an ordinary read for this node, which may wait for
     * its peers. An experiment then does not take the node's silence during a fault for its failure.
     */
    default boolean answersAlone(String node) {
        return true;
    }

    /** The second since 1970 that the node's own wall clock is in, as it shows it now. About a second. Empty: it does not answer, or shows it to nobody. */
    default OptionalLong wallClock(String node) {
        return OptionalLong.empty();
    }

    /** Who leads now; empty: nobody does, nobody says, or the store has no leaders. About a second. */
    default Optional<Leader> leader() {
        return Optional.empty();
    }

    /** Returns the leader of each shard. A {@linkplain ClusterShape#isSharded sharded} store has no {@link #leader}. */
    default List<String> leaders() {
        return leader().map(Leader::node).stream().toList();
    }

    /** What the members are at, for faults that wait for a moment; see {@link StoreProgram#tells}. Who leads is asked by {@link #leader}. Half a second. */
    default ClusterState state() {
        return ClusterState.UNKNOWN;
    }

    /** One write to this node, to fill its disk: empty when it was accepted, else why not. At most 3 s. */
    Optional<String> put(String node, String key, byte[] value);

    /** The nodes for which the store has said that there is no space. */
    default Set<String> full() {
        return Set.of();
    }

    /**
     * Does what an operator does after a full disk, so that writes are accepted again. At most 30 s.
     *
     * @param prefix of keys that fill the disk, to be deleted
     */
    default void makeRoom(String prefix) throws IOException {}

    /**
     * Turns authentication on in a cluster that serves. From then on all of Minos's own requests are root's. Only a
     * store that supports the operations of the workload {@code auth} is asked to.
     */
    default void enableAuthentication() throws IOException {}

    /** What operators can ask of it while clients write. */
    default Operators operators() {
        return Operators.NONE;
    }

    /** Returns what performs the {@link ReplicatedProgram#operatorActions}. Minos builds faults and evidence from it. */
    default Optional<OperatorActions> operatorActions() {
        return Optional.empty();
    }

    /** As the node itself says now; empty: it does not. */
    default String version(String node) {
        return "";
    }

    /**
     * Makes ready for another program of the store, newer or older, to be started on the data of this node.
     *
     * @return what it still waits for; empty: it can be started
     * @throws IOException it never can; the message says why
     */
    default Optional<String> takeover(String node, StoreProgram next) throws IOException {
        return Optional.empty();
    }

    /** How an operator changes who is a member, recorded as such; empty: Minos cannot. */
    default Optional<Membership> membership() {
        return Optional.empty();
    }

    /**
     * What is in the members' Raft logs, in the words of {@link io.minos.checker.history.F#RAFT_LOG}, after they have stopped.
     *
     * @param data the directory of each node, by name
     * @param scratch a directory for files that are needed meanwhile
     * @return empty: nobody can read it
     */
    default List<ObjectNode> raftLogs(Map<String, Path> data, Path scratch) throws IOException {
        return List.of();
    }

    /**
     * Removes what the run has created in an {@linkplain AttachableStore existing cluster}, through this node.
     *
     * @return why that has failed; Minos then tries again
     */
    default Optional<String> tearDown(String node) {
        return Optional.empty();
    }

    /**
     * Returns a line for a shell that sends a read to this node, for the person who looks into a held cluster. A final
     * read asks for the key that is its prefix. Empty if the store has no such command.
     */
    default Optional<String> shellCommand(String node, InetSocketAddress address, Operation read) {
        return Optional.empty();
    }

    /** Ends the connections that a stopping node would wait for. It is called before all nodes are stopped. */
    default void hangUp() {}

    @Override
    void close();
}
