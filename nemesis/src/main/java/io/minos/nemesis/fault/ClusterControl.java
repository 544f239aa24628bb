package io.minos.nemesis.fault;

import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a fault needs of the cluster it breaks. Called from the nemesis thread. Every call ends within its deadline, whatever
 * state the cluster is in; what cannot be told is empty or false, never an old answer.
 */
public interface ClusterControl {
    /** In the order of the scenario. */
    List<String> nodes();

    /** A place for one more node, which is not among the {@link #nodes}: clients do not turn to it, and no fault is aimed at it. */
    default Optional<String> spare() {
        return Optional.empty();
    }

    /** The machine that the node is on, by the name or address that commands take. */
    default String host(String node) {
        return "127.0.0.1";
    }

    /** How commands reach that machine. */
    default Host machine(String node) {
        return Host.HERE;
    }

    /**
     * The directory with the node's data, as commands on its machine see it.
     *
     * @throws IOException Minos does not know it
     */
    default Path data(String node) throws IOException {
        throw new IOException("Minos does not know where " + node + " keeps its data");
    }

    /** The node's files, to be changed while it does not run. */
    default StoppedFiles files(String node) throws IOException {
        return new StoppedFiles(machine(node), data(node), "*");
    }

    /** A directory for what the commands of faults print; made when one is run. */
    default Path commandOutputs() {
        return Path.of(System.getProperty("java.io.tmpdir"), "minos-commands-" + ProcessHandle.current().pid());
    }

    /** Returns the file on this machine to which the node's output is appended; empty if Minos has none. */
    default Optional<Path> logFile(String node) {
        return Optional.empty();
    }

    /** Returns whether the node's process has ended although Minos did not stop or kill it. */
    default boolean hasCrashed(String node) {
        return pid(node).isEmpty();
    }

    /** Returns whether the nodes were started with a quota that a fault can fill well before their disks are full. */
    default boolean hasSmallQuota() {
        return false;
    }

    /** Of the running process; empty when it is dead. */
    OptionalLong pid(String node);

    /**
     * Who leads, asked of the nodes now, directly (not through a proxy); the answer of the highest term. At most 2 s.
     */
    Optional<String> leader();

    /**
     * Kills with SIGKILL and waits for the end; the cluster takes this death as wanted. At most 5 s.
     *
     * @return the exit status, 137 for SIGKILL
     * @throws IOException it did not run, or it would not die
     */
    int kill(String node) throws IOException;

    /**
     * Starts the node again on the data it has and waits until it answers. Does nothing when it runs. While a
     * fault may keep the node from a majority, it waits a few seconds only, and the node may not answer yet.
     *
     * @throws IOException it did not answer within the cluster's deadline; the message says what its log said last
     */
    void start(String node) throws IOException;

    /** How an operator changes who is a member; empty: Minos cannot, in this store. */
    default Optional<Membership> membership() {
        return Optional.empty();
    }

    /** Like {@link #start}, for a node without data that is to be a new member of a cluster that runs. */
    default void join(String node) throws IOException {
        start(node);
    }

    /** Whether the node acknowledges a write, as most stores do when a majority has it. A few seconds at most. */
    default boolean takesWrites(String node) {
        return put(node, "minos/probe", new byte[1]).isEmpty();
    }

    /** Whether the node itself answers a request that needs no other node, asked directly, within the deadline. */
    boolean answers(String node, Duration deadline);

    /** The second since 1970 that the node's own wall clock is in, as the node itself shows it now. At most 1 s. Empty: it does not answer, or never shows it. */
    default OptionalLong wallClock(String node) {
        return OptionalLong.empty();
    }

    /** One put, asked of this node directly: empty when it was accepted, else why not. At most 3 s. */
    Optional<String> put(String node, String key, byte[] value);

    /** The nodes for which the NOSPACE alarm is raised. */
    Set<String> noSpaceAlarms();

    /** What can be asked of the store itself while clients write. */
    default Operators operators() {
        return Operators.NONE;
    }

    /** Takes a backup of the node, starts a cluster of one node on it, reads that, and removes it. A few minutes at most. */
    default Contents.Restored restoreBeside(String node) throws IOException {
        throw new IOException("Minos cannot restore a backup of this store");
    }

    /** Restarts that are planned. */
    default Restarts restarts() {
        return Restarts.NONE;
    }

    /** Deletes these keys, compacts, defragments every node and disarms NOSPACE, so that writes are accepted again. At most 30 s. */
    void recoverSpace(String ballastPrefix) throws IOException;
}
