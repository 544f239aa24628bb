package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.process.ShutdownHook;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The containers, network and volumes of one run. Its sandboxes run, and its services are ready to be started. A
 * script removes all of it if Minos is killed, and the next project does so if that script is killed too.
 */
public final class ComposeProject implements Closeable {
    /** Where commands on {@link #files} see a node's volumes. */
    private static final Path DATA = Path.of("/minos/data");

    private static final String REMOVE = ShellScripts.read(ComposeProject.class, "remove-project.sh");
    private static final int STOP_SECONDS = 10;
    /** An engine has each subnet once, so projects with static addresses take turns. */
    private static final Semaphore FIXED_SUBNET = new Semaphore(1, true);

    /** @param host runs commands in the service's network */
    public record Sandbox(long pid, String address, String gateway, Host host) {}

    private final ComposeStack stack;
    private final String name;
    private final Held guard;
    private final ShutdownHook atShutdown;
    private final Map<String, Sandbox> sandboxes = new ConcurrentHashMap<>();
    private final ServiceNames names;
    /** The image of each service's present containers. */
    private final Map<String, ServiceImage> images = new ConcurrentHashMap<>();

    private final Map<String, List<InlineFile>> inlineFiles = new ConcurrentHashMap<>();
    /** Without the disks, whose entrypoints depend on the images. */
    private ObjectNode model = ContainerEngine.JSON.createObjectNode();

    private Optional<ContainerDisks> disks = Optional.empty();
    private volatile Optional<IOException> failedUpgrade = Optional.empty();
    private boolean hasTurn;
    private boolean closed;

    /** @param request is present if a fault needs the nodes' volumes on disks of Minos's */
    public ComposeProject(ComposeProgram program, Optional<ContainerDisks.Request> request) throws IOException {
        stack = program.stack();
        names = new ServiceNames(stack.model, service -> sandbox(service).host());
        name = prefix(ProcessHandle.current().pid())
                + UUID.randomUUID().toString().substring(0, 6);
        // The pause lets the engine finish what a killed Compose has asked for.
        guard = Held.on(new Host(List.of("setsid"), false), "true", "sleep 2\n" + REMOVE, removal(name));
        atShutdown = new ShutdownHook("compose-shutdown", guard::letGo);
        try {
            removeAbandoned();
            create(program, request);
        } catch (IOException | RuntimeException e) {
            close();
            throw e instanceof RuntimeException own
                    ? own
                    : refusal(String.valueOf(e.getMessage())
                            + (hasTurn
                                    ? "; its static addresses need a subnet that no other network has, so take the stack"
                                            + " down or override the addresses in a second file"
                                    : ""));
        }
    }

    /** Returns how the names of a process's projects begin: with its machine and user, its id and its start. */
    private static String prefix(long pid) throws IOException {
        String scope =
                System.getProperty("user.name") + Files.readSymbolicLink(Path.of("/proc/self/ns/pid")) + machine();
        return "minos-" + Sha256.ofText(scope).substring(0, 5) + "-" + pid + "-"
                + ProcFs.startTicks(pid)
                        .map(ticks -> Long.toString(ticks % 1296, 36))
                        .orElse("") + "-";
    }

    /** All machines give their first namespace the same number, and a remote engine has the live runs of another. */
    private static String machine() throws IOException {
        Path lasting = Path.of("/etc/machine-id");
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname"))
                + (Files.isReadable(lasting) ? Files.readString(lasting) : "");
    }

    private void removeAbandoned() throws IOException {
        Pattern inScope = Pattern.compile("minos-" + name.split("-", -1)[1] + "-(\\d{1,9})-\\w+-\\w+");
        for (String other : engine().run("network", "ls", "--filter=label=" + ProjectModel.LABEL, "--format={{.Name}}")
                .lines()
                .toList()) {
            Matcher owner = inScope.matcher(other);
            if (owner.matches() && !other.startsWith(prefix(Long.parseLong(owner.group(1))))) {
                remove(other);
            }
        }
    }

    private void create(ComposeProgram program, Optional<ContainerDisks.Request> request) throws IOException {
        hasTurn =
                Waits.get(() -> stack.model.fixedSubnet().isPresent() && FIXED_SUBNET.tryAcquire(10, TimeUnit.MINUTES));
        Path copies = Files.createDirectory(
                copies(name), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var writer = new ProjectModel(program, name, copies);
        model = writer.write();
        if (request.isPresent()) {
            disks = Optional.of(new ContainerDisks(stack, copies, request.get()));
        }
        for (ComposeService service : services()) {
            images.put(service.name(), program.imageOf(service.name()));
            inlineFiles.put(service.name(), writer.inlineFiles(service));
        }
        createContainers(images.keySet());
        // The engine might give a static address to a container that starts earlier.
        for (ComposeService service : services().stream()
                .sorted(Comparator.comparing(one -> one.staticAddresses().isEmpty()))
                .toList()) {
            sandboxes.put(service.name(), startSandbox(container(service.name() + ProjectModel.SANDBOX)));
        }
        var fence = new NetworkFence(
                program.section(),
                sandboxes.values().stream().map(Sandbox::address).toList(),
                program.section().outbound() ? NetworkFence.machineAddresses() : List.of());
        for (ComposeService service : services()) {
            Sandbox sandbox = sandbox(service.name());
            String hostsFile = !fence.needsHostsFile()
                    ? ""
                    : engine().run("exec", container(service.name() + ProjectModel.SANDBOX), "cat", "/etc/hosts");
            sandbox.host().run("printf %s \"$1\" | nft -f -", fence.rules(service, sandbox.gateway(), hostsFile));
        }
    }

    /** Creates the containers that are missing, which are those of these services. */
    private void createContainers(Collection<String> missing) throws IOException {
        ObjectNode whole = model.deepCopy();
        images.forEach((service, image) -> Stream.of(service, service + ProjectModel.JOINING)
                .filter(whole.path("services")::has)
                .forEach(one -> whole.withObjectProperty("services")
                        .withObjectProperty(one)
                        .put("image", "sha256:" + image.id())));
        if (disks.isPresent()) {
            disks.get().addTo(whole, images);
        }
        engine().apply(whole, ContainerEngine.WITHIN, "create", "--no-recreate");
        for (String service : missing) {
            for (InlineFile file : inlineFiles.get(service)) {
                for (String container : containers(service)) {
                    file.copyInto(engine(), container);
                }
            }
        }
    }

    private Set<String> containers(String service) {
        return new TreeSet<>(List.of(container(service), joiningContainer(service)));
    }

    /**
     * Gives a stopped service the image of this version, unless it has it. As under {@code compose up}, its container
     * is created anew, so that only its volumes stay.
     */
    public void useImageOf(ComposeProgram version, String service) throws IOException {
        ServiceImage wanted = version.imageOf(service);
        if (!wanted.equals(images.get(service))) {
            recreate(service, wanted);
        }
    }

    private synchronized void recreate(String service, ServiceImage image) throws IOException {
        if (closed) {
            throw new IOException("the containers have been removed");
        }
        ServiceImage before = images.put(service, image);
        try {
            for (String container : containers(service)) {
                engine().run("rm", "--force", "--volumes", container);
                disks.ifPresent(all -> all.forget(container));
            }
            createContainers(List.of(service));
            String created = engine().inspect("container", container(service))
                    .path("Image")
                    .asText();
            if (!created.replace("sha256:", "").equals(image.id())) {
                throw new IOException("the engine has taken the image " + created);
            }
        } catch (IOException e) {
            images.put(service, before);
            var failure = new IOException(
                    "the container of " + service + " cannot be created from " + image + ": "
                            + String.valueOf(e.getMessage()),
                    e);
            failedUpgrade = Optional.of(failure);
            throw failure;
        }
    }

    /** Returns why a service has lost its container, which is no fault of the store. */
    public Optional<IOException> failedUpgrade() {
        return failedUpgrade;
    }

    /** Returns the image from which the service's present container was created. */
    public ServiceImage image(String service) {
        return images.get(service);
    }

    /** The address of a container elsewhere may be that of a stranger here, so nothing is sent before this check. */
    private Sandbox startSandbox(String container) throws IOException {
        engine().run("start", container);
        JsonNode state = engine().inspect("container", container);
        JsonNode network = state.at("/NetworkSettings/Networks").path(name);
        long pid = state.at("/State/Pid").asLong();
        Path process = Path.of("/proc", Long.toString(pid));
        if (!Files.exists(process)
                || !Files.getAttribute(process, "unix:uid").equals(0)
                || !Files.readString(process.resolve("mountinfo"), StandardCharsets.ISO_8859_1)
                        .contains(state.path("Id").asText())
                || NetworkInterface.getByInetAddress(
                                InetAddress.getByName(network.path("Gateway").asText()))
                        == null) {
            throw refusal("Minos needs an engine that runs as root on this machine, and this one is rootless, remote"
                    + " or in a virtual machine; set DOCKER_HOST, or run Minos on the engine's machine");
        }
        return new Sandbox(
                pid,
                network.path("IPAddress").asText(),
                network.path("Gateway").asText(),
                new Host(
                        NamespacePrivileges.areHeld()
                                ? List.of("nsenter", "--target=" + pid, "--net", "--")
                                : engine().words("exec", "-i", container),
                        false));
    }

    public ScenarioException refusal(String what) {
        return stack.model.section().refusal(what);
    }

    public Optional<ContainerDisks> disks() {
        return disks;
    }

    public ContainerEngine engine() {
        return stack.engine;
    }

    public Collection<ComposeService> services() {
        return stack.model.services().values();
    }

    public ComposeService service(String service) {
        return stack.model.services().get(service);
    }

    public ServiceNames names() {
        return names;
    }

    public Sandbox sandbox(String service) {
        return sandboxes.get(service);
    }

    public String container(String service) {
        return name + "-" + service;
    }

    /** Returns the container in which the service joins a running cluster without data. */
    public String joiningContainer(String service) {
        String joining = service + ProjectModel.JOINING;
        return container(model.path("services").has(joining) ? joining : service);
    }

    /** Returns the TCP sockets that listen in the service's network, without Docker's name server. */
    public List<InetSocketAddress> listeners(String service) {
        return Stream.of("tcp", "tcp6")
                .flatMap(table -> {
                    try {
                        return InetSocket.parse(
                                Files.readString(
                                        Path.of("/proc/" + sandbox(service).pid() + "/net", table)),
                                (local, remote, inode) -> remote == 0)
                                .stream();
                    } catch (IOException noSuchProtocol) {
                        return Stream.empty();
                    }
                })
                .map(InetSocket::local)
                .filter(local -> !local.getAddress().getHostAddress().equals("127.0.0.11"))
                .toList();
    }

    /** Returns a new monitor, if the file or the image gives the service a health check. */
    public Optional<HealthMonitor> healthMonitor(String service) {
        return HealthCheck.of(service(service).definition(), image(service).details())
                .map(HealthMonitor::new);
    }

    /** Probes the container in the background until this process, which is attached to it, ends. */
    public void watch(HealthMonitor monitor, String container, Process attached) {
        Daemons.start("health", () -> monitor.watch(attached, engine().words("exec", container)));
    }

    /** Stops a container within its {@code stop_grace_period}, or else within these seconds or Compose's default. */
    public void stop(String service, String container, int seconds) throws IOException {
        JsonNode stated = service(service).definition().path("stop_grace_period");
        long grace = stated.isTextual() ? ComposeService.duration(stated).toSeconds() : Math.min(seconds, STOP_SECONDS);
        ContainerEngine.client("the stop of " + service, engine().words("stop", "-t", Long.toString(grace), container))
                .within(ContainerEngine.WITHIN.plusSeconds(grace))
                .output();
    }

    /** Returns where the engine keeps the service's data; a path that does not exist if no one volume has it. */
    public Path dataOnMachine(String service) throws IOException {
        List<IsolatedMounts.Mount> data = stack.mounts.data(service);
        return data.size() != 1
                ? copies(name).resolve("no-data")
                : Path.of(engine().inspect("volume", name + "_" + data.get(0).source())
                        .path("Mountpoint")
                        .asText());
    }

    /**
     * Returns the files of a stopped service, on a host that sees no others, whatever links are among them.
     *
     * @param log a pattern for the files of its log, below one of its volumes
     */
    public StoppedFiles files(String service, String log) {
        List<IsolatedMounts.Mount> data = stack.mounts.data(service);
        Path beside = copies(name).resolve(data.get(0).source());
        beside.resolve(DATA.getFileName()).toFile().mkdirs(); // If this fails, the engine says so.
        List<String> words = new ArrayList<>(engine().words(
                        "run",
                        "--rm",
                        "--network=none",
                        "--label=" + ProjectModel.LABEL + "=" + name,
                        "--volume=" + beside + ":" + DATA.getParent()));
        data.forEach(volume -> words.add("--volume=" + name + "_" + volume.source() + ":"
                + stack.mounts.within(DATA, service, volume) + ":nocopy"));
        words.add(stack.tools);
        return new StoppedFiles(new Host(words, false), DATA, data.size() == 1 ? log : "*/" + log);
    }

    /** Returns a directory that is removed with the project. */
    Path privateDirectory() {
        return copies(name);
    }

    private static Path copies(String project) {
        return Path.of(System.getProperty("java.io.tmpdir"), project).toAbsolutePath();
    }

    private String[] removal(String project) {
        return Stream.concat(
                        Stream.of(
                                ProjectModel.LABEL + "=" + project,
                                copies(project).toString(),
                                stack.tools),
                        engine().command().stream())
                .toArray(String[]::new);
    }

    private void remove(String project) throws IOException {
        ContainerEngine.client(
                        "the removal of " + project,
                        ContainerEngine.joined(List.of("sh", "-c", REMOVE, "minos"), removal(project)))
                .output();
    }

    /** Leaves it to the caller to close the project when the JVM shuts down, after it has ended the nodes. */
    public void handOver() {
        atShutdown.cancel();
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        names.close();
        try {
            remove(name);
            guard.revoke();
        } finally {
            disks.ifPresent(ContainerDisks::close);
            guard.release();
            atShutdown.cancel();
            FIXED_SUBNET.release(hasTurn ? 1 : 0);
        }
    }
}
