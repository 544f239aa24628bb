package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.crash.NodePaths;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.process.ProcFs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Puts the data volumes of each node and backend on a disk of Minos's own, which can fill up and lose power. */
public final class ContainerDisks implements NodePaths, AutoCloseable {
    /** A stateless node has its disk here, where it stays empty. */
    private static final String UNUSED =
            RecordedEntrypoint.DIRECTORY.resolve("data").toString();

    private static final Pattern UPPER_LAYER = Pattern.compile("(?m)^(?:\\S+ ){4}/ .*,upperdir=(/[^,\\s]+)");

    /**
     * @param recorded whether the nodes run under the disk recorder
     * @param run the directory of the nodes' logs
     */
    public record Request(long bytesEach, boolean recorded, Path run) {}

    private final ComposeStack stack;
    private final Map<String, String> services;
    private final Path directory;
    private final Optional<RecordedEntrypoint> entrypoint;
    private final NodeDisks disks;
    private final Optional<RecordedDisks> recorded;
    /** For each container that has run, where this machine has its writable mounts, by their targets. */
    private final Map<String, Map<Path, Path>> writable = new ConcurrentHashMap<>();

    private final Map<String, String> lastContainers = new ConcurrentHashMap<>();

    /** @param directory is private to the project, and visible to the engine */
    ContainerDisks(ComposeStack stack, Path directory, Request request) throws IOException {
        this.stack = stack;
        this.directory = directory;
        services = stack.model.section().members();
        entrypoint = request.recorded() ? Optional.of(new RecordedEntrypoint()) : Optional.empty();
        List<String> nodes = List.copyOf(services.keySet());
        disks = NodeDisks.shared(directory.resolve("disks"), nodes, request.bytesEach());
        recorded = request.recorded()
                ? Optional.of(new RecordedDisks(disks, this, nodes, request.run()))
                : Optional.empty();
    }

    /** Changes the run's model. A volume that is bound to a disk still gets the image's files and their owner. */
    void addTo(ObjectNode model, Map<String, ServiceImage> images) throws IOException {
        for (Map.Entry<String, String> member : services.entrySet()) {
            Path source = disks.dataDir(member.getKey());
            List<IsolatedMounts.Mount> volumes = stack.mounts.data(member.getValue());
            for (IsolatedMounts.Mount volume : volumes) {
                Path device = Files.createDirectories(stack.mounts.within(source, member.getValue(), volume));
                model.withObjectProperty("volumes")
                        .withObjectProperty(volume.source())
                        .putObject("driver_opts")
                        .put("type", "none")
                        .put("o", "bind")
                        .put("device", device.toString().replace("$", "$$"));
            }
            Path starter = starter(member.getKey());
            if (Files.notExists(starter)) {
                Files.setPosixFilePermissions(Files.createFile(starter), PosixFilePermissions.fromString("rw-r--r--"));
            }
            for (String name : List.of(member.getValue(), member.getValue() + ProjectModel.JOINING)) {
                if (model.path("services").path(name) instanceof ObjectNode container) {
                    if (volumes.isEmpty()) {
                        container
                                .withArrayProperty("volumes")
                                .add(ProjectModel.mount("bind", source.toString(), UNUSED, true));
                    } else {
                        raiseMemoryLimits(container, disks.bytesEach());
                    }
                    if (entrypoint.isPresent()) {
                        entrypoint
                                .get()
                                .apply(container, images.get(member.getValue()).details(), starter);
                    }
                }
            }
        }
    }

    /** Files in a tmpfs count as memory that the kernel cannot reclaim, so it would kill a correct node for them. */
    static void raiseMemoryLimits(ObjectNode container, long bytes) {
        for (String field : List.of("/mem_limit", "/memswap_limit", "/deploy/resources/limits/memory")) {
            JsonPointer limit = JsonPointer.compile(field);
            if (container.at(limit).asLong() > 0) {
                container
                        .withObject(limit.head())
                        .put(
                                limit.last().getMatchingProperty(),
                                Long.toString(container.at(limit).asLong() + bytes));
            }
        }
    }

    private Path starter(String node) {
        return directory.resolve("start-" + node + ".pl");
    }

    /** Call this before the engine starts a container of the node. */
    public void beforeStart(String node) throws IOException {
        if (recorded.isPresent()) {
            Files.writeString(starter(node), recorded.get().of(node).starter());
        }
    }

    /** Call this when the container runs. Under the recorder, the node's own command waits for this call. */
    public void started(String node, String container, long pid) throws IOException {
        try {
            if (!writable.containsKey(container)) {
                writable.put(container, findWritableMounts(node, container, pid));
            }
        } catch (IOException e) {
            if (ProcFs.alive(pid)) {
                throw e;
            }
            return; // The node has ended at once, which is reported as its exit.
        }
        lastContainers.put(node, container);
        if (recorded.isPresent()) {
            recorded.get().of(node).beforeStart(); // Podman has copied the image's files only now.
            recorded.get().of(node).started(pid);
        }
    }

    /** Call this when a container is removed, since the next of that name has another layer. */
    void forget(String container) {
        writable.remove(container);
    }

    private Map<Path, Path> findWritableMounts(String node, String container, long pid) throws IOException {
        String table = new String(Files.readAllBytes(Path.of("/proc/" + pid + "/mountinfo")), StandardCharsets.UTF_8);
        for (Path volume : volumes(node)) {
            String point = " " + volume.toString().replace(" ", "\\040") + " ";
            if (table.lines().noneMatch(line -> line.contains(point) && line.contains(" - tmpfs minos-disk "))) {
                throw new IOException(services.get(node) + " does not have Minos's disk at " + volume
                        + "; mount its volume at a path without symbolic links");
            }
        }
        Map<Path, Path> sources = new HashMap<>();
        UPPER_LAYER.matcher(table).results().forEach(layer -> sources.put(Path.of("/"), Path.of(layer.group(1))));
        if (recorded.isPresent() && sources.isEmpty()) {
            throw new IOException("a power cut has to see the files that " + services.get(node)
                    + " keeps outside its volume; use an engine that stores them in the kernel's overlay file system");
        }
        for (JsonNode mount : stack.engine.inspect("container", container).path("Mounts")) {
            if (mount.path("RW").asBoolean() && mount.path("Source").asText().startsWith("/")) {
                sources.put(
                        Path.of(mount.path("Destination").asText()),
                        Path.of(mount.path("Source").asText()));
            }
        }
        return sources;
    }

    @Override
    public Path data(String node) {
        return volumes(node).size() == 1 ? volumes(node).get(0) : Path.of("/");
    }

    @Override
    public List<Path> volumes(String node) {
        List<IsolatedMounts.Mount> data = stack.mounts.data(services.get(node));
        return data.isEmpty()
                ? List.of(Path.of(UNUSED))
                : data.stream().map(mount -> Path.of(mount.target())).toList();
    }

    /** Returns a path that does not exist for a file that ends with its container, or that the node cannot change. */
    @Override
    public Path fromHere(String node, Path file) {
        return writable.getOrDefault(lastContainers.getOrDefault(node, ""), Map.of()).entrySet().stream()
                .filter(mount -> file.startsWith(mount.getKey()))
                .max(Map.Entry.comparingByKey())
                .flatMap(mount -> plainFile(mount.getValue(), mount.getKey().relativize(file)))
                .orElse(directory.resolve("no-file"));
    }

    /** A container's link would lead to a file of this machine, and reading its pipe would block. */
    static Optional<Path> plainFile(Path top, Path relative) {
        Path file = top;
        for (Path name : relative) {
            file = file.resolve(name);
            if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                    && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
        }
        return Optional.of(file);
    }

    /** Entrypoints write passwords into volumes. */
    @Override
    public boolean mayHoldSecrets() {
        return true;
    }

    public Path dataOnMachine(String node) {
        return disks.dataDir(node);
    }

    public Capabilities stackOn(Capabilities cluster) {
        return recorded.map(all -> cluster.with(RecordedDisks.class, all))
                .orElse(cluster)
                .with(NodeDisks.class, disks)
                .with(NodePaths.class, this);
    }

    public String describe() {
        return disks.describe() + ", as its volume" + (recorded.isPresent() ? "; unsynced writes are tracked" : "");
    }

    @Override
    public void close() {
        recorded.ifPresent(RecordedDisks::close);
        disks.close();
    }
}
