package io.minos.scenarios.scenario;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.scenarios.scenario.section.ClusterTrait;
import io.minos.scenarios.scenario.section.ComposeKeys;
import io.minos.scenarios.scenario.section.MaelstromSection;
import io.minos.scenarios.scenario.section.ProgramKeys;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Declares the section {@code cluster} of a scenario file, and decides which of its keys go together. */
final class ClusterSection {
    /** More than any run writes; a file system in memory takes no more than what is written. */
    private static final long DISK_BYTES = 1L << 30;

    private static final int USUAL_NODES = 3;
    static final Scenario.Cluster DEFAULT =
            new Scenario.Cluster(StoreTarget.DEFAULT, USUAL_NODES, Map.of(), DISK_BYTES);

    static final Section<Scenario.Cluster> SECTION = new Section<>("cluster", ClusterSection::cluster);
    static final Key<String> TARGET = SECTION.key(
                    "target",
                    Types.TEXT,
                    "This names the store: a"
                            + " [built-in store](../stores.md), a [Java class](../java-store.md), or `program:FILE` or `maelstrom:FILE`"
                            + " for the store that another scenario describes.")
            .orElse(Stores.DEFAULT_TARGET);
    static final Key<String> NODES = SECTION.key(
                    "nodes",
                    Types.TEXT
                            .pattern("\\+?\\d+(\\.\\.\\d+)?")
                            .described(
                                    "integer or range",
                                    Map.of("minimum", 1, "maximum", Scenario.Cluster.MAELSTROM_NODES_MAX)),
                    "The cluster has this many nodes, from 1 to " + Scenario.NODES_MAX
                            + ", named `n1`, `n2` and so on. From a"
                            + " range such as `3..5`, a hunt draws sizes, and a single run takes the smallest.")
            .byDefault(USUAL_NODES + ", or one for each host, or 1 if `embedded`");
    static final Key<Map<String, String>> FLAGS = SECTION.key(
                    "flags",
                    Types.TEXTS,
                    "These settings, without leading"
                            + " dashes, are passed to the store. Each [built-in store](../stores.md) says what it does with them. Your"
                            + " own store takes the [settings of its profile](profile.md#settings).")
            .orElse(Map.of());
    static final Key<Long> DISK = SECTION.key(
                    "disk",
                    Types.SIZE,
                    "Each node keeps its data on a file system of"
                            + " this size, which is in memory where the machine allows it.")
            .orElse(DISK_BYTES, "`1GiB`");
    static final Key<Hosts> HOSTS = SECTION.key(
                    "hosts",
                    Hosts.TYPE,
                    "With `namespaces`, each node gets a network of"
                            + " its own on this machine. A mapping such as `{n1: ssh a, n2: ssh b}` runs the nodes on"
                            + " [other hosts](#hosts).")
            .byDefault("this machine's loopback")
            .needsValue();
    private static final Key<Integer> GATEWAY = SECTION.key(
                    Connections.GATEWAY,
                    Connections.SHARE,
                    "This share of the"
                            + " clients uses the JSON gateway in place of gRPC. Minos refuses the key for a store without that gateway.")
            .byDefault("`0%`, unless the store serves only the gateway");
    private static final Key<Boolean> TLS = SECTION.key(
                    Connections.TLS,
                    Types.BOOLEAN,
                    "Set this to make clients and"
                            + " peers use mutual TLS, with certificates that Minos issues for the run. Minos refuses the key for a store"
                            + " whose TLS it cannot set up.")
            .orElse(false);

    static {
        SECTION.include(ProgramKeys.SECTION);
    }

    static final Key<String> ATTACH = SECTION.key(
                    "attach",
                    Types.either(
                            Types.TEXT, urls -> true, Types.list(Types.TEXT).map(urls -> String.join(",", urls))),
                    "These are the URLs of the members of an"
                            + " [existing cluster](attach.md), which Minos tests without starting any node.")
            .needsValue();
    static final Key<MaelstromSection> MAELSTROM = SECTION.key(
            "maelstrom",
            MaelstromSection.SECTION,
            "The nodes are [programs that were written for Maelstrom](#maelstrom-programs).");
    static final Key<Mapping> COMPOSE =
            SECTION.key("compose", ComposeKeys.SECTION, "The nodes are [services of a Compose file](#compose).");

    /** Policies pin the digest of a written scenario, so the keys are written in this order. */
    private static final Section<Scenario.Cluster> WRITTEN = new Section<>("cluster", ClusterSection::cluster);

    static final ValueType<Scenario.Cluster> TYPE =
            Types.variants(() -> List.of(SECTION), value -> SECTION, cluster -> WRITTEN);

    static {
        WRITTEN.key(ATTACH).fromOptional(cluster -> cluster.target().endpoints().map(Endpoints::toString));
        WRITTEN.key(TARGET)
                .always()
                .fromOptional(cluster -> Optional.of(cluster.target().client())
                        .filter(client -> client.endpoints().isEmpty())
                        .map(StoreTarget::toString));
        WRITTEN.key(NODES).fromOptional(cluster -> started(cluster).map(own -> Integer.toString(own.nodes())));
        WRITTEN.key(DISK).inFull().fromOptional(cluster -> started(cluster).map(Scenario.Cluster::diskBytes));
        WRITTEN.key(FLAGS).fromOptional(cluster -> started(cluster).map(Scenario.Cluster::flags));
        WRITTEN.key(HOSTS).fromOptional(Scenario.Cluster::hosts);
        WRITTEN.key(GATEWAY)
                .fromOptional(cluster ->
                        cluster.connections().gatewayPercent().stream().boxed().findAny());
        WRITTEN.key(TLS).from(cluster -> cluster.connections().tls());
    }

    private ClusterSection() {}

    private static Optional<Scenario.Cluster> started(Scenario.Cluster cluster) {
        return cluster.target().endpoints().isEmpty() ? Optional.of(cluster) : Optional.empty();
    }

    static Mapping in(Mapping top) {
        return top.open(ScenarioForm.CLUSTER);
    }

    static Programs programs(Mapping top, Path file) {
        if (in(top).has(MAELSTROM)) {
            throw new ScenarioException(file + " names a Maelstrom program: write maelstrom:" + file);
        }
        return Programs.read(top.get(ScenarioForm.NAME), file, in(top));
    }

    static boolean describesStore(Mapping cluster) {
        return Programs.areIn(cluster) || cluster.has(MAELSTROM);
    }

    private static Scenario.Cluster cluster(Mapping cluster) {
        if (cluster.has(ATTACH)) {
            return attached(cluster);
        } else if (cluster.has(MAELSTROM)) {
            allowOnly(cluster, List.of(MAELSTROM, NODES), "does not apply to a Maelstrom program");
            return new Scenario.Cluster(
                    new StoreTarget.Maelstrom(cluster.file()),
                    nodeRange(cluster, USUAL_NODES).get(0),
                    Map.of(),
                    DISK_BYTES);
        } else if (cluster.has(COMPOSE)) {
            return inContainers(cluster);
        }
        String target = Programs.areIn(cluster) ? described(cluster).toString() : cluster.get(TARGET);
        if (!StoreTarget.isKnown(target)) {
            throw cluster.at(TARGET).unknown(target, Stores.targets());
        }
        Optional<Hosts> hosts = cluster.find(HOSTS);
        int nodes = nodeRange(
                        cluster,
                        hosts.filter(all -> !all.areNamespaces())
                                .map(all -> all.places().size())
                                .orElse(cluster.get(ClusterTrait.EMBEDDED.key()) ? 1 : USUAL_NODES))
                .get(0);
        return new Scenario.Cluster(
                StoreTarget.parse(target), nodes, cluster.get(FLAGS), cluster.get(DISK), hosts, connections(cluster));
    }

    private static Connections connections(Mapping cluster) {
        return new Connections(
                cluster.find(GATEWAY).map(OptionalInt::of).orElse(OptionalInt.empty()), cluster.get(TLS));
    }

    private static Scenario.Cluster inContainers(Mapping cluster) {
        Mapping compose = cluster.get(COMPOSE);
        cluster.refuse(
                List.of(
                        TARGET,
                        NODES,
                        HOSTS,
                        TLS,
                        ProgramKeys.START,
                        ProgramKeys.JOIN,
                        ProgramKeys.ROLES,
                        ClusterTrait.EMBEDDED.key(),
                        ProgramKeys.PORTS,
                        ProgramKeys.FILES),
                "does not apply to containers, which cluster.compose and its file describe");
        if (compose.has(ComposeKeys.CLIENT)) {
            allowOnly(
                    cluster,
                    List.of(COMPOSE, DISK, FLAGS, ProgramKeys.VERSION, ClusterTrait.STATELESS.key(), GATEWAY),
                    "is for an adapter, and cluster.compose.client names other clients");
        } else if (!cluster.has(ProgramKeys.ADAPTER)) {
            throw compose.wrong(
                    ComposeKeys.CLIENT,
                    "is missing; name a built-in store or a database's URL, or give cluster.adapter");
        }
        int nodes = compose.get(ComposeKeys.NODES).size();
        if (nodes == 0) {
            throw compose.wrong(ComposeKeys.NODES, "must list the services that clients reach");
        }
        return new Scenario.Cluster(
                described(cluster),
                nodes,
                cluster.get(FLAGS),
                cluster.get(DISK),
                Optional.empty(),
                connections(cluster));
    }

    /** Returns the numbers of nodes that the section allows, in ascending order. */
    static List<Integer> nodeRange(Mapping cluster, int otherwise) {
        Optional<String> text = cluster.find(NODES);
        if (text.isEmpty()) {
            return List.of(otherwise);
        } else if (!text.get().contains("..")) {
            return List.of(
                    Types.INTEGER.wanted("a whole number such as " + otherwise).read(cluster.at(NODES)));
        }
        int max = cluster.has(MAELSTROM) ? Scenario.Cluster.MAELSTROM_NODES_MAX : Scenario.NODES_MAX;
        return SeedRange.of(text.get())
                .filter(range -> range.first() >= 1 && range.last() <= max)
                .map(range -> IntStream.rangeClosed((int) range.first(), (int) range.last())
                        .boxed()
                        .toList())
                .orElseThrow(() -> cluster.wrong(
                        NODES,
                        "must be a number or a range such as 3..5, from 1 to " + max + ", not \"" + text.get() + "\""));
    }

    private static void allowOnly(Mapping cluster, List<Key<?>> allowed, String why) {
        for (Key<?> key : cluster.given()) {
            if (allowed.stream().noneMatch(one -> one.name().equals(key.name()))) throw cluster.wrong(key, why);
        }
    }

    private static Scenario.Cluster attached(Mapping cluster) {
        String urls = cluster.get(ATTACH);
        StoreTarget client = Programs.areIn(cluster)
                ? described(cluster)
                : cluster.at(TARGET).checked(() -> StoreTarget.parse(cluster.get(TARGET)));
        boolean isPlugIn = AttachableStore.of(urls).isPresent();
        allowOnly(
                cluster,
                isPlugIn || !client.isUsers()
                        ? List.of(ATTACH, HOSTS, isPlugIn ? FLAGS : GATEWAY)
                        : List.of(
                                ATTACH,
                                HOSTS,
                                TARGET,
                                FLAGS,
                                ProgramKeys.NAME,
                                ProgramKeys.ADAPTER,
                                ProgramKeys.TEARDOWN,
                                ProgramKeys.SPEAKS,
                                ProgramKeys.READY,
                                ProgramKeys.LEADER,
                                ProgramKeys.LEADERS,
                                ProgramKeys.LEADER_ONLY,
                                ClusterTrait.CLIENT_ROUTING.key(),
                                ProgramKeys.VERSION,
                                ProgramKeys.TIMEOUTS,
                                ProgramKeys.PROFILE),
                "is for a cluster that Minos starts, and attach names an existing one");
        return cluster.at(ATTACH).checked(() -> {
            Endpoints endpoints = Endpoints.parse(urls).through(client);
            return new Scenario.Cluster(
                    endpoints.target(),
                    endpoints.urls().size(),
                    cluster.get(FLAGS),
                    DISK_BYTES,
                    cluster.find(HOSTS),
                    connections(cluster));
        });
    }

    /** Returns the target by which {@link ScenarioFile#programs} finds the store again. */
    private static StoreTarget described(Mapping cluster) {
        Programs.read("", Path.of(cluster.file()), cluster); // This refuses a mistake before any run is planned.
        return new StoreTarget.Program(cluster.file());
    }
}
