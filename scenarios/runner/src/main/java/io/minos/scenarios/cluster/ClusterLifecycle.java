package io.minos.scenarios.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.history.Recorder;
import io.minos.client.coverage.RequestCounter;
import io.minos.nemesis.cluster.LeaderQuery;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the runner needs of a cluster, whatever protocol its clients speak: to start it, watch it and stop it. */
public interface ClusterLifecycle extends Closeable {
    List<String> nodes();

    /** Returns what the run event says about the cluster, in order: target, version, how faults reach it. */
    Map<String, String> facts();

    /**
     * Returns the store's profile as the history keeps it; empty if the store has none. By default that is the profile
     * of the built-in store that the fact {@code target} names.
     */
    default Optional<JsonNode> profile() {
        return StoreProfile.bundled(facts().getOrDefault("target", "")).map(StoreProfile::copy);
    }

    /** Returns how long the store may take to serve again after a heal. */
    default Duration recoveryBound() {
        return profile()
                .map(copy -> StoreProfile.ofCopy(copy).time().recovery())
                .orElse(StoreTimes.USUAL_RECOVERY);
    }

    /** Starts it, and returns when every node serves. Node states go to the recorder until {@link #stop} returns. */
    void start(Recorder recorder, ProcessIds ids) throws IOException;

    /** Returns the capability of this type, if the cluster has it. */
    default <T> Optional<T> capability(Class<T> type) {
        return Optional.empty();
    }

    /** Sets who is told why {@link #start} is still waiting for a node, from some seconds on. */
    default void explainSlowStart(Consumer<String> to) {}

    /** Asks who leads, for about a second at most; empty if no node says. */
    Optional<SystemUnderTest.Leadership> leadership();

    /** Returns the leader of each shard, or else the only leader. */
    default List<String> leadingNodes() {
        return capability(LeaderQuery.class)
                .map(LeaderQuery::leaders)
                .orElseGet(() -> leadership().map(SystemUnderTest.Leadership::node).stream()
                        .toList());
    }

    /** Does what an operator does after the heal: starts dead nodes and frees full disks. May be called repeatedly. */
    void recover() throws IOException;

    /** Returns whether the node has exited by itself and has not been started since; false if Minos cannot tell. */
    default boolean isCrashed(String node) {
        return false;
    }

    /** Returns when the node has exited by itself so far, in order, on the history's clock. */
    default List<Long> crashesNanos(String node) {
        return List.of();
    }

    /** Returns what counts the requests of its clients; empty if the store does not speak etcd's API. */
    default Optional<RequestCounter> requestCounter() {
        return Optional.empty();
    }

    /** Returns each node's log, to be read after {@link #stop}. */
    Map<String, Supplier<Stream<String>>> logs();

    /** Stops every node, gracefully if it can. The nodes' data stays until {@link #close}. */
    void stop() throws IOException;

    /**
     * Returns each member's Raft log after {@link #stop}, in the form of {@link io.minos.checker.history.F#RAFT_LOG};
     * empty if Minos cannot read it.
     */
    List<ObjectNode> raftLogs() throws IOException;

    /** Makes the nodes' data outlive {@link #close}. */
    void keepData() throws IOException;

    /** Stops whatever is left, and removes the nodes' data. */
    @Override
    void close() throws IOException;
}
