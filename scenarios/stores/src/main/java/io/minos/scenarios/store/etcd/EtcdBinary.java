package io.minos.scenarios.store.etcd;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.probe.ScratchNode;
import io.minos.scenarios.store.support.FileCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An etcd, or a script around one. */
public record EtcdBinary(Path executable) implements EtcdProgram {
    /** A run asks for many flags, and what a program says of itself takes its time. */
    private static final Map<Path, Set<String>> FLAGS = new ConcurrentHashMap<>();

    private static final FileCache<String> VERSIONS = new FileCache<>();
    /** The help begins a line with each flag, and mentions some elsewhere. */
    private static final Pattern FLAG = Pattern.compile("(?m)^\\s*--([\\w-]+)");

    private static final Map<Path, ApiSupport> PROBED = new ConcurrentHashMap<>();
    private static final Map<Path, Boolean> FAILPOINTS = new ConcurrentHashMap<>();
    private static final Duration SCRATCH_NODE_WITHIN = Duration.ofSeconds(10);

    @Override
    public List<String> command() {
        return List.of(executable.toString());
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(executable);
    }

    /** A program that says that it is etcd is not probed, so none of etcd's bugs can become a skip. */
    @Override
    public ApiSupport support() {
        return PROBED.computeIfAbsent(executable, path -> version().isEmpty() ? probed() : ApiSupport.FULL);
    }

    private ApiSupport probed() {
        try {
            return ScratchNode.probe(this, SCRATCH_NODE_WITHIN);
        } catch (IOException notServing) {
            return ApiSupport.FULL; // The run finds out why, and says so.
        }
    }

    @Override
    public Set<Capability> capabilities() {
        return support()
                .restrict(
                        Takeover.minor(version()) >= Takeover.CAN_GO_DOWN
                                ? new EtcdKind().capabilitiesOnceInstalled()
                                : Capability.ofStores());
    }

    /** Beside it, and so of its version. Before 3.5 there was no etcdutl, and since 3.6 etcdctl restores nothing. */
    @Override
    public List<String> restoreTool() {
        return Stream.of("etcdutl", "etcdctl")
                .map(executable::resolveSibling)
                .filter(Files::isExecutable)
                .findFirst()
                .map(tool -> List.of("env", "ETCDCTL_API=3", tool.toString(), "snapshot", "restore"))
                .orElse(List.of());
    }

    @Override
    public Optional<String> missing(Capability capability) {
        return capability == Capability.FAILPOINTS
                        && !FAILPOINTS.computeIfAbsent(executable, path -> mayHaveFailpoints())
                ? Optional.of("needs an etcd that was built with gofail, and " + executable + " was not")
                : EtcdProgram.super.missing(capability);
    }

    /** gofail's runtime names the variable that it reads. A script may start any program, so it is not judged. */
    private boolean mayHaveFailpoints() {
        try {
            String bytes = Files.readString(executable, StandardCharsets.ISO_8859_1);
            return !bytes.startsWith("\177ELF") || bytes.contains("GOFAIL_HTTP");
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** An etcd that was built with failpoints listens there; any other ignores it. */
    @Override
    public Map<String, String> environment(NodePlace node) {
        InetAddress address = node.client().getAddress(); // on a real host anybody could set failpoints
        return address.isLoopbackAddress() || Namespaces.includes(address)
                ? Map.of(
                        "GOFAIL_HTTP",
                        EtcdProgram.failpoints(URI.create(EtcdProgram.url(node.client())))
                                .getAuthority())
                : Map.of();
    }

    /** From {@code etcd --version}; empty when it does not say within 5 s. */
    @Override
    public String version() {
        return VERSIONS.get(
                        executable,
                        () -> Exec.answer(command(), "--version")
                                .lines()
                                .filter(line -> line.startsWith("etcd Version:"))
                                .findFirst()
                                .map(line -> line.substring(13).strip()))
                .orElse("");
    }

    /**
     * Before it creates its WAL, a new member asks each peer whether it has been a member before (isMemberBootstrapped).
     * Peers listen from their start and answer only after their own check, so each request would take its full second.
     */
    @Override
    public boolean isBootstrapping(Path data) {
        return Files.notExists(data.resolve("member/wal"));
    }

    @Override
    public boolean knows(String flag) {
        return has(flag) || has(RenamedFlags.otherName(flag)) || has(RenamedFlags.holder(flag));
    }

    @Override
    public Map<String, String> named(Map<String, String> flags) {
        return RenamedFlags.named(flags, this::has);
    }

    /** Returns whether it has a flag of exactly this name. */
    private boolean has(String flag) {
        return FLAGS.computeIfAbsent(
                        executable,
                        path -> FLAG.matcher(Exec.answer(command(), "--help"))
                                .results()
                                .map(found -> found.group(1))
                                .collect(Collectors.toSet()))
                .contains(flag);
    }
}
