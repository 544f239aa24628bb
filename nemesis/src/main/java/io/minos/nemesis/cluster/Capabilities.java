package io.minos.nemesis.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cluster as faults see it: its {@link Nodes} and whatever else it provides, each under its interface. Besides
 * the interfaces of this package these are {@link Network} (links that can be cut), {@link Fabric} (links that run
 * through proxies), {@link NodeDisks}, and the store's {@code Membership}, {@code Operators}, {@code Restarts} and
 * {@code BackupRestorer}. Immutable.
 */
public final class Capabilities {

    private final Nodes nodes;
    private final Map<Class<?>, Object> provided;

    private Capabilities(Nodes nodes, Map<Class<?>, Object> provided) {
        this.nodes = nodes;
        this.provided = Map.copyOf(provided);
    }

    /** Returns a cluster of these nodes that can do nothing else. */
    public static Capabilities of(Nodes nodes) {
        return new Capabilities(nodes, Map.of());
    }

    /** Returns this cluster with one more capability, which replaces an earlier one of the same type. */
    public <T> Capabilities with(Class<T> type, T capability) {
        Map<Class<?>, Object> all = new HashMap<>(provided);
        all.put(type, capability);
        return new Capabilities(nodes, all);
    }

    /** Returns the capability of this type, for a fault that can do without it. */
    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(type.cast(provided.get(type)));
    }

    /**
     * Returns a capability that the fault has declared as a need.
     *
     * @throws IllegalStateException if the cluster lacks it, which the plan rules out before a run starts
     */
    public <T> T get(Class<T> type) {
        return find(type)
                .orElseThrow(
                        () -> new IllegalStateException("this cluster lacks the capability " + type.getSimpleName()));
    }

    public Nodes nodes() {
        return nodes;
    }

    /** Returns the nodes' names in the order of the scenario. */
    public List<String> names() {
        return nodes.nodes();
    }

    public Processes processes() {
        return get(Processes.class);
    }

    public WriteProbe writes() {
        return get(WriteProbe.class);
    }

    /** Returns the node's process id; empty if it is dead or the cluster's processes are not Minos's. */
    public OptionalLong pid(String node) {
        return find(Processes.class).map(processes -> processes.pid(node)).orElse(OptionalLong.empty());
    }

    /** Returns the leader; empty if there is none now or the store does not say. */
    public Optional<String> leader() {
        return find(LeaderQuery.class).flatMap(LeaderQuery::leader);
    }

    /** Returns the leader of each shard, or else the only leader. */
    public List<String> leaders() {
        return find(LeaderQuery.class).map(LeaderQuery::leaders).orElse(List.of());
    }
}
