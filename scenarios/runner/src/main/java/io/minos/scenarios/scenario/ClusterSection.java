package io.minos.scenarios.scenario;

import io.minos.scenarios.scenario.internal.ConfiguredFile;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.Stores;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and writes the section {@code cluster} of a scenario file. */
final class ClusterSection {
    /** More than any run writes; a file system in memory takes no more than what is written. */
    private static final long DISK_BYTES = 1L << 30;
    private static final String ATTACH = "attach";
    private static final String MAELSTROM = "maelstrom";
    static final String COMPOSE = "compose";
    private static final List<String> OF_COMPOSE = List.of("file", "nodes", "backends", "client", "port", "user",
            "passwordVariable", "variables", "profiles", "without", "data", "copied", "outbound", "reachable");
    private static final List<String> CLUSTER = Stream.of(List.of("target", "nodes", "flags", "disk", Hosts.FIELD, Connections.GATEWAY, Connections.TLS),
            Programs.FIELDS, List.of(ATTACH, MAELSTROM, COMPOSE)).flatMap(List::stream).toList();
    private static final List<String> OF_ATTACHED_CLIENTS = List.of(ATTACH, Hosts.FIELD, "target", "flags", "name",
            "adapter", "teardown", "speaks", "ready", "leader", "leaders", "leaderOnly", "clientRouting", "version",
            "timeouts", "profile");

    private ClusterSection() {}

    /** Returns the cluster of a scenario file. */
    static Scenario.Cluster read(Fields top) {
        return in(top).made(ClusterSection::cluster);
    }

    static Programs programs(Fields top, Path file) {
        if (in(top).has(MAELSTROM)) {
            throw new ScenarioException(file + " names a Maelstrom program: write maelstrom:" + file);
        }
        return Programs.read(top.text("name"), file, in(top));
    }

    static Optional<Fields> compose(Fields top) {
        return in(top).has(COMPOSE) ? Optional.of(in(top).mapping(COMPOSE, OF_COMPOSE)) : Optional.empty();
    }

    static Fields in(Fields top) {
        return top.section("cluster", CLUSTER);
    }

    static boolean describesStore(Fields cluster) {
        return Programs.areIn(cluster) || cluster.has(MAELSTROM);
    }

    static Scenario.Cluster cluster(Fields fields) {
        if (fields.has(ATTACH)) {
            return attached(fields);
        } else if (fields.has(MAELSTROM)) {
            refuseOthers(fields, List.of(MAELSTROM, "nodes"), "does not apply to a Maelstrom program");
            return new Scenario.Cluster(Scenario.Cluster.MAELSTROM + fields.file(), nodeRange(fields, 3).get(0), Map.of(), DISK_BYTES);
        } else if (fields.has(COMPOSE)) {
            return inContainers(fields);
        }
        String target = Programs.areIn(fields) ? described(fields) : fields.text("target", Stores.DEFAULT_TARGET);
        if (!ScenarioFile.isTarget(target)) {
            throw fields.unknown("target", target, Stores.targets());
        }
        Optional<Hosts> hosts = hosts(fields);
        int nodes = nodeRange(fields,
                hosts.filter(all -> !all.areNamespaces()).map(all -> all.places().size())
                        .orElse(fields.truth("embedded", false) ? 1 : 3)).get(0);
        return new Scenario.Cluster(target, nodes, fields.texts("flags"), fields.size("disk", DISK_BYTES), hosts, Connections.read(fields));
    }

    private static Scenario.Cluster inContainers(Fields cluster) {
        Fields compose = cluster.mapping(COMPOSE, OF_COMPOSE);
        List<String> decided = List.of("target", "nodes", Hosts.FIELD, Connections.TLS, "start", "join", "roles",
                "files", "ports", "embedded");
        refuseOthers(cluster, CLUSTER.stream().filter(field -> !decided.contains(field)).toList(),
                "does not apply to containers, which cluster.compose and its file describe");
        if (compose.has("client")) {
            refuseOthers(cluster, List.of(COMPOSE, "disk", "flags", "version", "stateless", Connections.GATEWAY),
                    "is for an adapter, and cluster.compose.client names other clients");
        } else if (!cluster.has("adapter")) {
            throw compose.complaint(compose.pathOf("client"), "is missing; name a built-in store or a database's URL,"
                    + " or give cluster.adapter");
        }
        int nodes = compose.list("nodes", Fields.Element::text).size();
        if (nodes == 0) {
            throw compose.complaint(compose.pathOf("nodes"), "must list the services that clients reach");
        }
        return new Scenario.Cluster(described(cluster), nodes, cluster.texts("flags"), cluster.size("disk", DISK_BYTES),
                Optional.empty(), Connections.read(cluster));
    }

    static List<Integer> nodeRange(Fields cluster, int otherwise) {
        String text = cluster.text("nodes", "");
        if (!text.contains("..")) {
            return List.of(cluster.integer("nodes", otherwise));
        }
        int max = cluster.has(MAELSTROM) ? Scenario.Cluster.MAELSTROM_NODES_MAX : Scenario.NODES_MAX;
        return SeedRange.of(text).filter(range -> range.first() >= 1 && range.last() <= max)
                .map(range -> IntStream.rangeClosed((int) range.first(), (int) range.last()).boxed().toList())
                .orElseThrow(() -> cluster.complaint(cluster.pathOf("nodes"),
                        "must be a number or a range such as 3..5, from 1 to " + max + ", not \"" + text + "\""));
    }

    private static void refuseOthers(Fields cluster, List<String> allowed, String why) {
        CLUSTER.stream().filter(field -> !allowed.contains(field) && cluster.has(field)).findFirst().ifPresent(field -> {
            throw cluster.complaint(cluster.pathOf(field), why);
        });
    }

    private static Optional<Hosts> hosts(Fields cluster) {
        return cluster.has(Hosts.FIELD) ? Optional.of(Hosts.read(cluster)) : Optional.empty();
    }

    private static Scenario.Cluster attached(Fields cluster) {
        String urls = cluster.isList(ATTACH) ? String.join(",", cluster.list(ATTACH, Fields.Element::text)) : cluster.text(ATTACH);
        String client = Programs.areIn(cluster) ? described(cluster) : cluster.text("target", "");
        boolean isPlugIn = AttachableStore.of(urls).isPresent();
        refuseOthers(cluster, !isPlugIn && Endpoints.isUsersStore(client) ? OF_ATTACHED_CLIENTS
                : List.of(ATTACH, Hosts.FIELD, isPlugIn ? "flags" : Connections.GATEWAY),
                "is for a cluster that Minos starts, and " + ATTACH + " names an existing one");
        Optional<Hosts> hosts = hosts(cluster);
        Connections connections = Connections.read(cluster);
        try {
            Endpoints endpoints = Endpoints.parse(urls).through(client);
            return new Scenario.Cluster(endpoints.target(), endpoints.urls().size(), cluster.texts("flags"), DISK_BYTES,
                    hosts, connections);
        } catch (IllegalArgumentException e) {
            throw cluster.complaint(cluster.pathOf(ATTACH), e.getMessage());
        }
    }

    /** Found again by {@link ScenarioFile#programs}. */
    private static String described(Fields cluster) {
        Programs.read("", Path.of(cluster.file()), cluster); // complains now
        return Programs.TARGET + cluster.file();
    }

    static Map<String, Object> written(Scenario.Cluster cluster, boolean brief) {
        Optional<Endpoints> attached = Endpoints.of(cluster.target());
        Map<String, Object> fields = new LinkedHashMap<>();
        if (attached.isPresent()) {
            fields.put("attach", attached.get().toString());
            if (!attached.get().client().isEmpty()) fields.put("target", attached.get().client());
        } else {
            fields.put("target", cluster.target());
            fields.put("nodes", Integer.toString(cluster.nodes()));
            fields.put("disk", YamlText.size(cluster.diskBytes()));
        }
        if (attached.isEmpty() && !cluster.flags().isEmpty()) {
            fields.put("flags", cluster.flags());
        }
        cluster.hosts().ifPresent(hosts -> fields.put(Hosts.FIELD, hosts.written()));
        cluster.connections().write(fields);
        if (brief) fields.remove("disk", YamlText.size(DISK_BYTES));
        return fields;
    }

    /**
     * What the file that a target names says about its cluster. It holds wherever a scenario says nothing else.
     *
     * @param nodeCounts the numbers of nodes that it allows, in ascending order; empty if it does not say
     */
    record TargetFile(Scenario.Cluster cluster, boolean statesDisk, List<Integer> nodeCounts, boolean isCompose) {
        private static final String NODES = "nodes";
        private static final String DISK = "disk";

        /** Returns nothing if the target names no scenario file, which is for its kind of store to refuse. */
        static Optional<TargetFile> of(String target) {
            return ConfiguredFile.ofTarget(target).filter(source -> isScenario(target, new File(source.file())))
                    .map(source -> ScenarioFile.read(source, top -> in(top).made(fields -> {
                        Scenario.Cluster cluster = ClusterSection.cluster(fields);
                        return new TargetFile(cluster, fields.has(DISK),
                                statesNodes(fields) ? nodeRange(fields, cluster.nodes()) : List.of(),
                                fields.has(COMPOSE));
                    })));
        }

        private static boolean isScenario(String target, File file) {
            return file.isFile()
                    && (target.startsWith(Programs.TARGET) || !file.canExecute() || file.getName().matches(".*\\.ya?ml"));
        }

        private static boolean statesNodes(Fields cluster) {
            return cluster.has(NODES) || cluster.has(COMPOSE)
                    || (cluster.has(Hosts.FIELD) && !cluster.isText(Hosts.FIELD));
        }

        /** Returns whether this file decides the number of nodes for a scenario with this section {@code cluster}. */
        boolean decidesNodes(Fields stated) {
            return !nodeCounts.isEmpty() && (!statesNodes(stated) || describesStore(stated));
        }

        /**
         * Returns a scenario's cluster, completed from this file. What the scenario states comes first, unless it was not
         * written for this store: it is built in, or belongs to the description of the store that this one replaces.
         *
         * @param stated the scenario's section {@code cluster}
         */
        Scenario.Cluster complete(Scenario.Cluster own, Fields stated, boolean builtIn, Overrides options) {
            if (isCompose && builtIn) { // No flag would reach the servers, and the file has all the nodes that there are.
                return cluster;
            }
            boolean yields = builtIn || describesStore(stated);
            Scenario.Cluster first = yields ? cluster : own;
            Scenario.Cluster second = yields ? own : cluster;
            int count = options.nodeCount().orElseGet(() -> nodes(own.nodes(), stated, builtIn));
            Map<String, String> flags = new TreeMap<>(second.flags());
            flags.putAll(first.flags());
            long diskBytes = statesDisk && (yields || !stated.has(DISK)) ? cluster.diskBytes() : own.diskBytes();
            Optional<Hosts> hosts = options.hosts().or(() -> first.hosts().or(second::hosts)
                    .map(all -> new Hosts(all.places().stream().limit(Math.max(1, count)).toList())));
            return new Scenario.Cluster(cluster.target(), count, flags, diskBytes, hosts, own.connections());
        }

        private int nodes(int own, Fields stated, boolean builtIn) {
            if (nodeCounts.isEmpty() || !(builtIn || decidesNodes(stated))) {
                return own;
            }
            int nearest = Math.max(nodeCounts.get(0), Math.min(own, nodeCounts.get(nodeCounts.size() - 1)));
            // A built-in scenario states the number that leaves a majority beside its faults. A single node may be unable
            // to replicate, and several of them would be accused of lost writes.
            return builtIn && statesNodes(stated) && nearest > 1 ? Math.max(own, nearest) : nearest;
        }
    }
}
