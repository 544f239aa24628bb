package io.minos.scenarios.scenario;

import io.minos.format.Mapping;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the file that a target names says about its cluster. It holds wherever a scenario says nothing else.
 *
 * @param nodeCounts the numbers of nodes that it allows, in ascending order; empty if it does not say
 */
record TargetFile(Scenario.Cluster cluster, boolean statesDisk, List<Integer> nodeCounts, boolean isCompose) {
    /** Returns nothing if the target names no scenario file, which is for its kind of store to refuse. */
    static Optional<TargetFile> of(StoreTarget target) {
        return target.file()
                .filter(source -> isScenario(target, new File(source.file())))
                .map(source -> ScenarioFile.readTarget(source, top -> of(ClusterSection.in(top))));
    }

    private static TargetFile of(Mapping stated) {
        Scenario.Cluster cluster = ClusterSection.SECTION.read(stated.place());
        return new TargetFile(
                cluster,
                stated.has(ClusterSection.DISK),
                statesNodes(stated) ? ClusterSection.nodeRange(stated, cluster.nodes()) : List.of(),
                stated.has(ClusterSection.COMPOSE));
    }

    private static boolean isScenario(StoreTarget target, File file) {
        return file.isFile()
                && (target.isProgram() || !file.canExecute() || file.getName().matches(".*\\.ya?ml"));
    }

    private static boolean statesNodes(Mapping cluster) {
        return cluster.has(ClusterSection.NODES)
                || cluster.has(ClusterSection.COMPOSE)
                || cluster.at(ClusterSection.HOSTS).node().isContainerNode();
    }

    /** Returns whether this file decides the number of nodes for a scenario with this section {@code cluster}. */
    boolean decidesNodes(Mapping stated) {
        return !nodeCounts.isEmpty() && (!statesNodes(stated) || ClusterSection.describesStore(stated));
    }

    /**
     * Returns a scenario's cluster, completed from this file. What the scenario states comes first, unless it was not
     * written for this store: it is built in, or belongs to the description of the store that this one replaces.
     *
     * @param stated the scenario's section {@code cluster}
     */
    Scenario.Cluster complete(Scenario.Cluster own, Mapping stated, boolean builtIn, RunOptions options) {
        if (isCompose && builtIn) { // No flag would reach the servers, and the file has all the nodes that there are.
            return cluster;
        }
        boolean yields = builtIn || ClusterSection.describesStore(stated);
        Scenario.Cluster first = yields ? cluster : own;
        Scenario.Cluster second = yields ? own : cluster;
        int count = options.nodeCount().orElseGet(() -> nodes(own.nodes(), stated, builtIn));
        Map<String, String> flags = new TreeMap<>(second.flags());
        flags.putAll(first.flags());
        long diskBytes =
                statesDisk && (yields || !stated.has(ClusterSection.DISK)) ? cluster.diskBytes() : own.diskBytes();
        Optional<Hosts> hosts = options.hosts()
                .or(() -> first.hosts()
                        .or(second::hosts)
                        .map(all -> new Hosts(
                                all.places().stream().limit(Math.max(1, count)).toList())));
        return new Scenario.Cluster(cluster.target(), count, flags, diskBytes, hosts, own.connections());
    }

    private int nodes(int own, Mapping stated, boolean builtIn) {
        if (nodeCounts.isEmpty() || !(builtIn || decidesNodes(stated))) {
            return own;
        }
        int nearest = Math.max(nodeCounts.get(0), Math.min(own, nodeCounts.get(nodeCounts.size() - 1)));
        // A built-in scenario states the number that leaves a majority beside its faults. A single node may be unable
        // to replicate, and several of them would be accused of lost writes.
        return builtIn && statesNodes(stated) && nearest > 1 ? Math.max(own, nearest) : nearest;
    }
}
