package io.minos.scenarios.container.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.ProcFs;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.process.Question;
import io.minos.scenarios.process.internal.ShutdownHook;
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
    /** Where commands on {@link #withData} see a node's volume. */
    public static final Path DATA = Path.of("/minos/data");
    private static final String REMOVE = ShellScripts.read(ComposeProject.class, "remove-project.sh");
    /** An engine has each subnet once, so projects with static addresses take turns. */
    private static final Semaphore FIXED_SUBNET = new Semaphore(1, true);

    /** @param host runs commands in the service's network */
    public record Sandbox(long pid, String address, String gateway, Host host) {}

    private final ComposeStack stack;
    private final String name;
    private final Held guard;
    private final ShutdownHook atShutdown;
    private final Map<String, Sandbox> sandboxes = new ConcurrentHashMap<>();
    private ObjectNode model = ContainerEngine.JSON.createObjectNode();
    private Optional<ContainerDisks> disks = Optional.empty();
    private boolean hasTurn;
    private boolean closed;

    /** @param request is present if a fault needs the nodes' volumes on disks of Minos's */
    public ComposeProject(ComposeProgram program, Optional<ContainerDisks.Request> request) throws IOException {
        stack = program.stack();
        name = prefix(ProcessHandle.current().pid()) + UUID.randomUUID().toString().substring(0, 6);
        // The pause lets the engine finish what a killed Compose has asked for.
        guard = Held.on(new Host(List.of("setsid"), false), "true", "sleep 2\n" + REMOVE, removal(name));
        atShutdown = new ShutdownHook("compose-shutdown", guard::letGo);
        try {
            removeAbandoned();
            create(program, request);
        } catch (IOException | RuntimeException e) {
            close();
            throw e instanceof RuntimeException own ? own : refusal(masked(String.valueOf(e.getMessage()))
                    + (hasTurn ? "; its static addresses need a subnet that no other network has, so take the stack"
                            + " down or override the addresses in a second file" : ""));
        }
    }

    /** Returns how the names of a process's projects begin: with its machine and user, its id and its start. */
    private static String prefix(long pid) throws IOException {
        String scope = System.getProperty("user.name") + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                + machine();
        return "minos-" + Sha256.ofText(scope).substring(0, 5) + "-" + pid + "-"
                + ProcFs.startTicks(pid).map(ticks -> Long.toString(ticks % 1296, 36)).orElse("") + "-";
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
                .lines().toList()) {
            Matcher owner = inScope.matcher(other);
            if (owner.matches() && !other.startsWith(prefix(Long.parseLong(owner.group(1))))) {
                remove(other);
            }
        }
    }

    private void create(ComposeProgram program, Optional<ContainerDisks.Request> request) throws IOException {
        try {
            hasTurn = stack.model.fixedSubnet().isPresent() && FIXED_SUBNET.tryAcquire(10, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        Path copies = Files.createDirectory(copies(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        model = new ProjectModel(program, name, copies).write();
        if (request.isPresent()) {
            disks = Optional.of(new ContainerDisks(stack, copies, request.get()));
            disks.get().addTo(model);
        }
        engine().apply(model, ContainerEngine.WITHIN, "create");
        // The engine might give a static address to a container that starts earlier.
        for (ComposeService service : services().stream()
                .sorted(Comparator.comparing(one -> one.staticAddresses().isEmpty())).toList()) {
            sandboxes.put(service.name(), startSandbox(container(service.name() + ProjectModel.SANDBOX)));
        }
        var fence = new NetworkFence(program.section(), sandboxes.values().stream().map(Sandbox::address).toList(),
                program.section().outbound() ? NetworkFence.machineAddresses() : List.of());
        for (ComposeService service : services()) {
            Sandbox sandbox = sandbox(service.name());
            String hostsFile = !fence.needsHostsFile() ? ""
                    : engine().run("exec", container(service.name() + ProjectModel.SANDBOX), "cat", "/etc/hosts");
            sandbox.host().run("printf %s \"$1\" | nft -f -", fence.rules(service, sandbox.gateway(), hostsFile));
        }
    }

    /** The address of a container elsewhere may be that of a stranger here, so nothing is sent before this check. */
    private Sandbox startSandbox(String container) throws IOException {
        engine().run("start", container);
        JsonNode state = engine().inspect("container", container);
        JsonNode network = state.at("/NetworkSettings/Networks").path(name);
        long pid = state.at("/State/Pid").asLong();
        Path process = Path.of("/proc", Long.toString(pid));
        if (!Files.exists(process) || !Files.getAttribute(process, "unix:uid").equals(0)
                || !Files.readString(process.resolve("mountinfo"), StandardCharsets.ISO_8859_1)
                        .contains(state.path("Id").asText())
                || NetworkInterface.getByInetAddress(InetAddress.getByName(network.path("Gateway").asText())) == null) {
            throw refusal("Minos needs an engine that runs as root on this machine, and this one is rootless, remote"
                    + " or in a virtual machine; set DOCKER_HOST, or run Minos on the engine's machine");
        }
        return new Sandbox(pid, network.path("IPAddress").asText(), network.path("Gateway").asText(),
                new Host(NamespacePrivileges.areHeld() ? List.of("nsenter", "--target=" + pid, "--net", "--")
                        : engine().words("exec", "-i", container), false));
    }

    public ScenarioException refusal(String what) {
        return stack.model.section().refusal(what);
    }

    public Optional<ContainerDisks> disks() {
        return disks;
    }

    public String name() {
        return name;
    }

    public ContainerEngine engine() {
        return stack.engine;
    }

    public Collection<ComposeService> services() {
        return stack.model.services().values();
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

    public String masked(String text) {
        return stack.secrets.masked(text);
    }

    /** Returns the TCP sockets that listen in the service's network, without Docker's name server. */
    public List<InetSocketAddress> listeners(String service) {
        return Stream.of("tcp", "tcp6").flatMap(table -> {
            try {
                return InetSocket.parse(Files.readString(Path.of("/proc/" + sandbox(service).pid() + "/net", table)),
                        (local, remote, inode) -> remote == 0).stream();
            } catch (IOException noSuchProtocol) {
                return Stream.empty();
            }
        }).map(InetSocket::local).filter(local -> !local.getAddress().getHostAddress().equals("127.0.0.11")).toList();
    }

    /** Runs the health check of the file or the image once. A service without one is healthy. */
    public boolean isHealthy(ComposeService service) {
        JsonNode own = service.definition().path("healthcheck");
        List<String> test = own.has("test") ? ComposeService.texts(own.path("test")) : ComposeService
                .elements(stack.image(service).findPath("Healthcheck").path("Test")).map(JsonNode::asText).toList();
        if (test.size() < 2 || own.path("disable").asBoolean()) {
            return true;
        }
        List<String> words = new ArrayList<>(engine().words("exec", container(service.name())));
        words.addAll(test.get(0).equals("CMD-SHELL") ? List.of("/bin/sh", "-c") : List.of());
        words.addAll(test.subList(1, test.size()));
        return Question.ask(words, 30).succeeded();
    }

    /** Returns where the engine keeps the service's data; a path that does not exist if no one volume has it. */
    public Path dataOnMachine(String service) throws IOException {
        return dataVolume(service).isEmpty() ? copies(name).resolve("no-data")
                : Path.of(engine().inspect("volume", dataVolume(service).orElseThrow()).path("Mountpoint").asText());
    }

    private Optional<String> dataVolume(String service) {
        return stack.mounts.data(service).map(mount -> name + "_" + mount.source());
    }

    /** Returns a host that sees no files but the service's {@link #DATA}, whatever links are among them. */
    public Host withData(String service) {
        String volume = dataVolume(service).orElseThrow();
        Path beside = copies(name).resolve(volume);
        beside.resolve(DATA.getFileName()).toFile().mkdirs(); // If this fails, the engine says so.
        return new Host(engine().words("run", "--rm", "--network=none", "--label=" + ProjectModel.LABEL + "=" + name,
                "--volume=" + beside + ":" + DATA.getParent(), "--volume=" + volume + ":" + DATA + ":nocopy",
                stack.tools), false);
    }

    /** Returns a directory that is removed with the project. */
    Path privateDirectory() {
        return copies(name);
    }

    private static Path copies(String project) {
        return Path.of(System.getProperty("java.io.tmpdir"), project).toAbsolutePath();
    }

    private String[] removal(String project) {
        return Stream.concat(Stream.of(ProjectModel.LABEL + "=" + project, copies(project).toString(), stack.tools),
                engine().command().stream()).toArray(String[]::new);
    }

    private void remove(String project) throws IOException {
        ContainerEngine.complete("the removal of " + project, ContainerEngine.joined(
                List.of("sh", "-c", REMOVE, "minos"), removal(project)), Map.of(), "", ContainerEngine.WITHIN);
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
