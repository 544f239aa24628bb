package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.workload.shape.Shapes;
import io.minos.format.output.Secrets;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.process.InetSocket;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.os.build.MachineFiles;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.image.ImageBuild;
import io.minos.scenarios.store.image.ImageClients;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A store whose nodes a Compose file describes. Another store lends it its clients, guarantees and profile. */
public final class ComposeProgram
        implements ClusterShape, ReplicatedProgram, Shapes.Declaring, ImageBuild, BuildSource.Described {
    private static final Pattern VERSION = Pattern.compile("\\d++\\.\\d++\\.\\d++");

    /** As the Compose file has it. */
    private final ComposeStack original;

    private final ComposeStack stack;
    private final StoreProgram described;
    private final ComposeService first;
    private final Optional<ImageClients> builtIn;
    private final StoreProgram clients;
    private final List<Integer> ports;

    /**
     * Resolves the files, and pulls or builds their images.
     *
     * @param described the store that the rest of the scenario's cluster describes
     */
    public ComposeProgram(ComposeSection section, StoreProgram described) throws IOException {
        this(ComposeStack.of(withKnownClient(section)), Optional.empty(), described);
    }

    /** @param image takes the place of the nodes' own */
    private ComposeProgram(ComposeStack original, Optional<String> image, StoreProgram described) throws IOException {
        this.original = original;
        this.described = described;
        stack = image.isPresent() ? original.withImage(image.get()) : original;
        ComposeSection section = stack.model.section();
        builtIn = Optional.ofNullable(builtIn().get(section.client()));
        first = stack.firstNode();
        clients = builtIn.isPresent()
                ? builtIn.get().clients(imageVersion())
                : AttachableStore.of(section.client()).isPresent()
                        ? attached(Map.of("n1", "127.0.0.1:1"), Map.of())
                        : section.client().isEmpty() ? described : Stores.program(section.client());
        ports = builtIn.map(ImageClients::usualPorts).orElse(List.of());
        section.nodes().forEach(this::clientPort);
    }

    private static ComposeSection withKnownClient(ComposeSection section) throws IOException {
        boolean isUrl = AttachableStore.of(section.client()).isPresent();
        if (!builtIn().containsKey(section.client())
                && !isUrl
                && !section.client().matches("|[\\w$]+\\..*")) {
            throw new IOException("cluster.compose.client cannot be " + section.client() + "; give "
                    + String.join(", ", builtIn().keySet())
                    + ", a database's URL or a store's class, or use an adapter");
        }
        return section;
    }

    @Override
    public StoreProgram withImage(String image) throws IOException {
        return new ComposeProgram(original, Optional.of(image), described);
    }

    @Override
    public StoreProgram clients() {
        return clients;
    }

    /** Returns the image that this version has for the service, which an upgrade may also give to a backend. */
    public ServiceImage imageOf(String service) {
        ComposeService model = isUpgrade() ? first : stack.model.services().get(service);
        return new ServiceImage(stack.imageName(model), stack.image(model));
    }

    private boolean isUpgrade() {
        return !stack.equals(original);
    }

    /** Returns the built-in stores whose clients suit containers, by name. */
    static Map<String, ImageClients> builtIn() {
        return new TreeMap<>(Stores.all().stream()
                .filter(ImageClients.class::isInstance)
                .collect(Collectors.toMap(StoreKind::name, ImageClients.class::cast)));
    }

    /** Returns the store of the URL with these addresses filled in. It does not connect yet. */
    private StoreProgram attached(Map<String, String> addresses, Map<String, String> flags) throws IOException {
        String variable = section().passwordVariable();
        JsonNode password = first.definition().path("environment").path(variable);
        if (!variable.isEmpty() && !password.isTextual()) {
            throw section().refusal(first.name() + " has no variable " + variable + "; correct passwordVariable");
        }
        Map<String, String> urls = new TreeMap<>(addresses);
        urls.replaceAll((node, address) -> section().client().replace("{host}:{port}", address));
        return AttachableStore.of(section().client())
                .orElseThrow()
                .attach(new AttachableStore.Request(
                        urls,
                        section().user(),
                        variable.isEmpty()
                                ? System.getenv().getOrDefault("MINOS_PASSWORD", "")
                                : ComposeService.text(password),
                        flags));
    }

    /** Returns the store that provides the clients for these nodes. */
    public StoreProgram clientsOf(List<NodePlace> nodes, Map<String, String> flags) throws IOException {
        return AttachableStore.of(section().client()).isEmpty()
                ? clients
                : attached(
                        nodes.stream()
                                .collect(Collectors.toMap(NodePlace::name, node -> InetSocket.text(node.client()))),
                        flags);
    }

    ComposeStack stack() {
        return stack;
    }

    public ComposeSection section() {
        return stack.model.section();
    }

    /** Returns the port for clients inside the service's container. A backend's is only a target for probes. */
    public int clientPort(String service) {
        List<Integer> declared = stack.model.services().get(service).ports();
        if (section().backends().contains(service)) {
            return declared.isEmpty() ? 1 : declared.get(0);
        } else if (!section().ports().isEmpty()) {
            return section().ports().get(section().nodes().indexOf(service));
        } else if (ports.isEmpty() && declared.size() != 1) {
            throw section()
                    .refusal(service + " declares " + (declared.isEmpty() ? "no port" : "the ports " + declared)
                            + "; set cluster.compose.port to the one for clients, as it is inside the container");
        }
        return ports.isEmpty() || (declared.size() == 1 && !ports.containsAll(declared))
                ? declared.get(0)
                : ports.get(0);
    }

    public List<Integer> peerPorts(String service) {
        return ports.size() > 1 ? ports.subList(1, ports.size()) : List.of(clientPort(service));
    }

    /** Returns the container with which a service starts after its data is lost; empty if it cannot lose it. */
    Optional<ObjectNode> joining(ComposeService service, ObjectNode container) {
        Optional<ImageClients> store = builtIn.filter(any -> section().nodes().contains(service.name()));
        return stack.mounts.data(service.name()).stream()
                .flatMap(data ->
                        store.map(own -> own.joining(container, data.target())).orElse(Optional.of(container)).stream())
                .findFirst();
    }

    /** Returns why faults cannot change the nodes' files, as {@code needs …}. */
    public Optional<String> missingForFiles() {
        return (isStateless() ? section().backends() : section().members().values())
                .stream()
                        .map(stack.model.services()::get)
                        .filter(service -> joining(service, service.definition().deepCopy())
                                .isEmpty())
                        .findFirst()
                        .map(service -> stack.mounts.data(service.name()).isEmpty()
                                ? "needs the volumes with all data of " + service.name()
                                        + "; cluster.compose.data can name them"
                                : "needs the data directory and the peers of " + service.name()
                                        + " in its command or variables");
    }

    /** Returns why the nodes' volumes cannot be on disks of Minos's, as {@code needs …}. */
    public Optional<String> missingForDisks() {
        // Only an overlay shows which files a stopped container has outside its volumes.
        if (!stack.image(first).at("/GraphDriver/Name").asText("").matches("|overlay.*")) {
            return Optional.of("needs an engine whose storage driver is overlay");
        }
        return section().members().values().stream()
                .flatMap(service ->
                        stack
                                .mounts
                                .missingForDisk(
                                        service,
                                        isStateless() && section().nodes().contains(service))
                                .stream())
                .findFirst();
    }

    /** Returns the nodes and backends of which the service is a client. */
    public List<String> dependencies(String service) {
        return new Dependencies(stack.model).of(service);
    }

    /** Returns a service that no fault hits, and that may run on after the start. */
    public Optional<String> unlistedServer() {
        return stack.model.unlistedServers().findFirst();
    }

    /** Returns the resolved commands and variables, without secrets, which may change from day to day. */
    public String settings() {
        return stack.model.settings().map(Secrets::maskedMessage).collect(Collectors.joining("\n"));
    }

    /** Returns sentences on what runs, and on how that differs from the Compose file. */
    public List<String> remarks() {
        List<String> others = stack.model.services().keySet().stream()
                .filter(service -> !section().members().containsValue(service))
                .toList();
        return Stream.concat(
                        Stream.of(section().members().entrySet().stream()
                                .map(member -> member.getKey() + " is " + member.getValue())
                                .collect(Collectors.joining(
                                        ", ",
                                        "In containers, ",
                                        others.isEmpty()
                                                ? "."
                                                : "; no fault hits " + String.join(", ", others) + "."))),
                        Stream.concat(
                                section().files().stream()
                                        .skip(1)
                                        .map(file -> "Compose merges " + file.getFileName() + " into "
                                                + section().files().get(0).getFileName() + "."),
                                stack.mounts.remarks().stream()))
                .toList();
    }

    @Override
    public Map<String, String> images() {
        Map<String, String> digests = byImage(stack::imageSha256);
        digests.putAll(mountedCode());
        BuildSource source = BuildSource.of(described);
        for (Path listed : source.listed()) {
            digests.put(
                    source.home().relativize(listed).toString(),
                    Sha256.of(listed)
                            .orElseThrow(() -> section()
                                    .refusal("cluster.build names " + listed + ", which is missing or unreadable")));
        }
        return digests;
    }

    @Override
    public List<String> mountedConfiguration() {
        return mountedSources()
                .filter(source -> !isCheckout(source))
                .flatMap(source -> Sha256.of(source).stream())
                .toList();
    }

    @Override
    public Optional<String> buildDoubt() {
        return mountedSources()
                .filter(source -> isCheckout(source) || Sha256.of(source).isEmpty())
                .findFirst()
                .filter(source -> BuildSource.of(described).listed().isEmpty())
                .map(source -> "Minos cannot see which files of " + source + " the containers use, and cannot hash "
                        + "them all. List the files and directories of the build under cluster.build.");
    }

    /** Returns what the containers see of this machine's files, without those of its system. */
    private Stream<Path> mountedSources() {
        return stack.model.services().keySet().stream()
                .flatMap(service -> stack.mounts.of(service).stream())
                .filter(mount -> mount.declared().path("type").asText().equals("bind")
                        && mount.kind() != IsolatedMounts.Kind.EMPTY_VOLUME)
                .map(mount -> Path.of(ComposeService.text(mount.declared().path("source"))))
                .distinct()
                .filter(source -> !MachineFiles.isIgnored(source) && !MachineFiles.isSystem(source));
    }

    /** A job writes its logs and runs into the directory of its scenario, or into one above. */
    private boolean isCheckout(Path source) {
        return BuildSource.of(described).home().startsWith(source)
                || Path.of("").toAbsolutePath().startsWith(source);
    }

    /** Its settings are the commands, variables and inline configuration that the Compose file gives. */
    @Override
    public BuildSource source() {
        BuildSource file = BuildSource.of(described);
        Map<String, String> settings = new TreeMap<>(file.settings());
        stack.model.services().forEach((name, service) -> {
            for (String field : List.of("entrypoint", "command")) {
                List<String> words = ComposeService.texts(service.definition().path(field));
                if (!words.isEmpty()) {
                    settings.put("cluster.compose." + name + "." + field, String.join(" ", words));
                }
            }
            service.definition()
                    .path("environment")
                    .properties()
                    .forEach(variable -> settings.put(
                            "cluster.compose." + name + ".environment." + variable.getKey(),
                            ComposeService.text(variable.getValue())));
        });
        stack.model
                .root()
                .path("configs")
                .properties()
                .forEach(config -> settings.put(
                        "cluster.compose.configs." + config.getKey(),
                        config.getValue().has("file")
                                ? Sha256.of(Path.of(ComposeService.text(
                                                config.getValue().get("file"))))
                                        .orElse("")
                                : stack.secrets
                                        .content("configs", config.getKey())
                                        .orElse("")));
        return new BuildSource(
                name(), file.home(), List.of(), file.listed(), List.of(), settings, file.defaults(), file.remedy());
    }

    private Map<String, String> byImage(Function<ComposeService, String> digest) {
        return stack.model.services().values().stream()
                .collect(Collectors.toMap(stack::imageName, digest, (one, same) -> one, LinkedHashMap::new));
    }

    /** Returns the digests by the paths in the containers. */
    private Map<String, String> mountedCode() {
        Map<String, String> digests = new LinkedHashMap<>();
        for (ComposeService service : stack.model.services().values()) {
            service.bindMounts()
                    .forEach(mount -> ImageContent.ofMounted(Path.of(ComposeService.text(mount.path("source"))))
                            .ifPresent(sha256 -> digests.put(
                                    service.name() + ":" + ComposeService.text(mount.path("target")), sha256)));
        }
        return digests;
    }

    @Override
    public String name() {
        return clients.name();
    }

    @Override
    public String version() {
        String stated = described.version();
        return stated.isEmpty() || isUpgrade() ? imageVersion() : stated;
    }

    private String imageVersion() {
        String tag = stack.imageName(first).replaceAll("@.*|.*/", "").replaceFirst("[^:]*:?", "");
        Matcher number = VERSION.matcher(
                builtIn.flatMap(ImageClients::server)
                                .map(server -> stack.askVersion(first, server))
                                .orElse("") + " " + tag);
        // A tag such as 3.9 would pass for an old release, with all its known bugs.
        return number.find() ? number.group() : builtIn.isPresent() ? "" : tag;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return List.of();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return clients.nodes(places, runs, journal);
    }

    @Override
    public int backends(int nodes) {
        return section().backends().size();
    }

    @Override
    public boolean isStateless() {
        return ClusterShape.of(described).isStateless() && !section().backends().isEmpty();
    }

    @Override
    public Duration startTime() {
        return clients.startTime().plusSeconds(stack.model.services().size());
    }

    /** The Compose file alone sets the servers up, so Minos draws and imposes no setting of theirs. */
    @Override
    public List<SettingRange> settingRanges() {
        return List.of();
    }

    @Override
    public Map<String, String> longLogSettings() {
        return Map.of();
    }

    @Override
    public Map<String, String> flagsForUsers() {
        return Map.of();
    }

    @Override
    public Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        return builtIn.isPresent()
                ? ReplicatedProgram.super.imposedSettings(node, flags)
                : clients.imposedSettings(node, flags);
    }

    @Override
    public Shapes accepts() {
        return clients instanceof Shapes.Declaring own ? own.accepts() : Shapes.NONE;
    }

    @Override
    public boolean leaderOnly() {
        return ReplicatedProgram.isLeaderOnly(clients);
    }

    @Override
    public Set<OperatorAction> operatorActions() {
        return ReplicatedProgram.actionsOf(clients);
    }

    @Override
    public boolean letsEmptyNodesJoin() {
        return !(clients instanceof ReplicatedProgram) || ReplicatedProgram.super.letsEmptyNodesJoin();
    }

    @Override
    public Optional<URL> profile() {
        return clients.profile();
    }

    @Override
    public boolean answers(String f) {
        return clients.answers(f);
    }

    @Override
    public List<String> notJudged() {
        return clients.notJudged();
    }

    @Override
    public boolean tellsLeader() {
        return clients.tellsLeader();
    }

    @Override
    public boolean tells(Moment moment) {
        return clients.tells(moment);
    }

    @Override
    public Set<Capability> capabilities() {
        return clients.capabilities();
    }

    @Override
    public Guarantees documentedPromises() {
        return clients.documentedPromises();
    }

    @Override
    public Guarantees documentedPromises(Map<String, String> flags) {
        return clients.documentedPromises(flags);
    }

    @Override
    public Map<String, String> flagsWhenJudged() {
        return clients.flagsWhenJudged();
    }

    @Override
    public boolean logsRoutineStackTraces() {
        return clients.logsRoutineStackTraces();
    }

    @Override
    public boolean hasGateway() {
        return clients.hasGateway();
    }

    @Override
    public boolean isSharded() {
        return ClusterShape.of(clients).isSharded();
    }

    @Override
    public boolean clientRouting() {
        return ClusterShape.of(clients).clientRouting();
    }

    @Override
    public boolean readsOwnCopies() {
        return ClusterShape.of(clients).readsOwnCopies();
    }

    @Override
    public Optional<String> missingExecutable() {
        return clients.missingExecutable();
    }
}
