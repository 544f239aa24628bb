package io.minos.scenarios.cluster;

import io.minos.checker.history.F;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.NamespaceNetwork;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.compose.ComposeProject;
import io.minos.scenarios.scenario.compose.ContainerDisks;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Nodes in the containers of a Compose project. As root, Minos routes the traffic between them through its own switch
 * and proxies, as in namespaces. Without root, each sandbox is a host whose packet filter makes the faults.
 */
final class InContainers implements Placement {
    private final ClusterSpec spec;
    private final ComposeProgram program;
    private final ComposeProject project;
    /** The service of each node. */
    private final Map<String, String> services;

    private final Map<String, List<String>> dependencies = new LinkedHashMap<>();
    private final Map<String, ContainerNode> containers = new ConcurrentHashMap<>();
    private final Map<String, NodePlace> places = new LinkedHashMap<>();
    private final ContainerStart start;
    private final boolean isRoot = NamespacePrivileges.areHeld();
    private final Deque<Runnable> opened = new ArrayDeque<>();
    private final Fabric fabric;
    private final UnaryOperator<Capabilities> withNetwork;

    InContainers(ClusterSpec spec, ComposeProgram program) throws IOException {
        this.spec = spec;
        this.program = program;
        services = program.section().members();
        services.forEach((node, service) -> dependencies.put(node, program.dependencies(service)));
        project = new ComposeProject(
                program,
                !spec.hasDisks()
                        ? Optional.empty()
                        : Optional.of(new ContainerDisks.Request(
                                spec.cluster().diskBytes(), spec.hasRecordedDisks(), spec.directory())));
        start = new ContainerStart(project, program.section(), containers);
        try {
            List<NodeAddress> addresses = place();
            if (isRoot) {
                Map<Long, String> existing = new LinkedHashMap<>();
                services.keySet().forEach(node -> existing.put(sandbox(node).pid(), address(node)));
                Namespaces namespaces = Namespaces.joining(existing);
                opened.push(namespaces::close);
                var network = new NamespaceNetwork(namespaces, addresses, spec.toxiproxy(), spec.random());
                opened.push(network::close);
                fabric = network.fabric();
                withNetwork = cluster -> cluster.with(Network.class, network)
                        .with(Packets.class, network::filter)
                        .with(Fabric.class, network.fabric());
            } else {
                fabric = spec.toxiproxy().isPresent()
                        ? Fabric.external(spec.toxiproxy().get(), addresses, Map::of)
                        : Fabric.embedded(addresses, Map::of, spec.random());
                var network = new HostNetwork(
                        fabric,
                        addresses.stream()
                                .map(node -> new HostedNode(node, machine(node.name()), true))
                                .toList(),
                        "run");
                opened.push(network::close);
                withNetwork = cluster -> cluster.with(Network.class, network)
                        .with(Packets.class, network::interference)
                        .with(Fabric.class, fabric);
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private List<NodeAddress> place() throws IOException {
        List<NodeAddress> addresses = new ArrayList<>();
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        for (Map.Entry<String, String> member : services.entrySet()) {
            String node = member.getKey();
            var client = new InetSocketAddress(address(node), program.clientPort(member.getValue()));
            var named = InetAddress.getByAddress(
                    member.getValue(), client.getAddress().getAddress());
            List<InetSocketAddress> peers = program.peerPorts(member.getValue()).stream()
                    .map(port -> new InetSocketAddress(named, port))
                    .toList();
            if (!Backends.includes(node)) {
                reached.put(node, peers);
            }
            addresses.add(new NodeAddress(node, peers, client));
            Path data = project.disks().isPresent()
                    ? project.disks().get().dataOnMachine(node)
                    : project.dataOnMachine(member.getValue());
            places.put(node, new NodePlace(node, data, peers, client, reached, OptionalLong.empty()));
        }
        return addresses;
    }

    private ComposeProject.Sandbox sandbox(String node) {
        return project.sandbox(services.get(node));
    }

    /** The store knows nothing of the backends, so their containers answer for them. */
    @Override
    public StoreNodes nodes(ClusterSpec spec, List<NodePlace> all, Predicate<String> runs, Journal journal)
            throws IOException {
        List<NodePlace> nodes =
                all.stream().filter(place -> !Backends.includes(place.name())).toList();
        StoreNodes store;
        try {
            store = program.clientsOf(nodes, spec.cluster().flags()).nodes(nodes, runs, journal, spec.directory());
        } catch (IOException e) {
            close();
            throw project.refusal(String.valueOf(e.getMessage()));
        }
        boolean hasNoClient = !program.answers(F.READ)
                && TestCommandsWorkload.in(spec.workloads()).isPresent();
        return (StoreNodes) Proxy.newProxyInstance(
                StoreNodes.class.getClassLoader(), new Class<?>[] {StoreNodes.class}, (proxy, method, arguments) -> {
                    if (arguments != null
                            && arguments[0] instanceof String node
                            && (Backends.includes(node)
                                    || (hasNoClient && method.getName().equals("answers")))) {
                        return method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : method.getReturnType() == boolean.class
                                        ? containers.get(services.get(node)).isUp()
                                        : Optional.of(node + " has no clients");
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    public List<NodePlace> places() {
        return List.copyOf(places.values());
    }

    @Override
    public NodeProcess process(
            NodePlace place, StartLine line, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        return containers.computeIfAbsent(
                services.get(place.name()),
                service -> new ContainerNode(
                        project,
                        service,
                        Optional.of(place.name()),
                        machine(place.name()),
                        Optional.of(line),
                        log,
                        (status, wanted) -> {
                            if (!start.takesExit(service, status)) {
                                onExit.accept(status, wanted);
                            }
                        }));
    }

    @Override
    public boolean startsNodes(Consumer<String> delays) throws IOException {
        project.handOver();
        project.services()
                .forEach(other -> containers.computeIfAbsent(
                        other.name(),
                        service -> new ContainerNode(
                                project,
                                service,
                                Optional.empty(),
                                Host.HERE,
                                Optional.empty(),
                                spec.directory().resolve(service + ".out"),
                                (status, wanted) -> {
                                    if (!wanted && !start.takesExit(service, status)) {
                                        start.restartUnlisted(service, status);
                                    }
                                })));
        start.perform(delays);
        return true;
    }

    @Override
    public void awaitDependencies(String node) throws IOException {
        project.names().add(services.values()); // Compose would start them all at once.
        start.awaitDependencies(services.get(node));
    }

    @Override
    public List<String> dependencies(String node) {
        return dependencies.get(node);
    }

    @Override
    public Optional<Restart> restartAfter(String node, int status) {
        return containers.get(services.get(node)).restartAfter(status);
    }

    @Override
    public Optional<String> image(String node) {
        return Optional.of(project.image(services.get(node)).toString());
    }

    @Override
    public int startRank(String node) {
        return start.rank(services.get(node));
    }

    @Override
    public void requireIntact() throws IOException {
        for (String service : services.values()) {
            if (containers.get(service).wasDetached()) {
                throw new IOException("the engine's client for " + service + " ended before its container, so Minos may"
                        + " have missed a crash; check the engine, and repeat the run");
            }
        }
        Optional<IOException> failure =
                start.failedRestart().or(project.names()::failure).or(project::failedUpgrade);
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return fabric.clientProxy(node);
    }

    @Override
    public Host machine(String node) {
        return isRoot ? Host.HERE : sandbox(node).host();
    }

    @Override
    public void refusePeers(boolean refused) {
        fabric.refusePeers(refused);
    }

    @Override
    public String address(String node) {
        return sandbox(node).address();
    }

    @Override
    public Path data(String node) {
        return places.get(node).data();
    }

    @Override
    public StoppedFiles files(String node, String log) {
        return project.files(services.get(node), log);
    }

    @Override
    public Path certificates(String node) {
        throw new IllegalStateException("the plan refuses TLS in containers");
    }

    @Override
    public boolean seesData() {
        return false;
    }

    @Override
    public void fetch(String node, Path to) {
        // Entrypoints write secrets into volumes, so none is copied into a run's directory.
    }

    @Override
    public Capabilities stackOn(Capabilities cluster) {
        return withNetwork.apply(
                project.disks().map(disks -> disks.stackOn(cluster)).orElse(cluster));
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(RunHeader.REMOTE, "false");
        facts.put(
                "hosts",
                services.keySet().stream()
                        .map(node -> node + ": the container " + services.get(node) + ", " + address(node))
                        .collect(Collectors.joining("; ")));
        facts.put(
                "images",
                program.images().entrySet().stream()
                        .map(image -> image.getKey() + " (sha256:" + image.getValue() + ")")
                        .collect(Collectors.joining(", ")));
        facts.put(
                "network",
                "between containers, with nftables; " + (isRoot ? "all TCP" : "clients") + " through "
                        + fabric.describe());
        facts.put("disk", project.disks().map(ContainerDisks::describe).orElse("new volumes of the container engine"));
        return facts;
    }

    @Override
    public String suspicion() {
        return program.section().nodes().stream()
                .filter(service -> project.listeners(service).stream()
                        .noneMatch(at -> at.getPort() == program.clientPort(service)))
                .findFirst()
                .map(service -> "; " + service + " listens at "
                        + project.listeners(service).stream()
                                .map(InetSocket::text)
                                .toList() + ", so check cluster.compose.port")
                .orElse("");
    }

    @Override
    public synchronized void close() throws IOException {
        try (project) {
            containers.values().forEach(ContainerNode::abandon);
            while (!opened.isEmpty()) {
                opened.pop().run();
            }
        }
    }
}
