package io.minos.nemesis.disk.crash;

import io.minos.nemesis.disk.NodeDisks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The capability of a cluster whose nodes run under a {@link DiskRecorder}. */
public final class RecordedDisks implements AutoCloseable {
    private final Map<String, RecordedDisk> byNode = new LinkedHashMap<>();
    private final NodePaths paths;

    /** The nodes' files may take a third of the heap together. */
    public RecordedDisks(NodeDisks disks, NodePaths paths, List<String> nodes, Path run) throws IOException {
        this.paths = paths;
        long bytesMax = Runtime.getRuntime().maxMemory() / 3 / nodes.size();
        for (String node : nodes) {
            byNode.put(node, new RecordedDisk(disks, paths, node, bytesMax, run.toRealPath()));
        }
    }

    /** Returns the disks whose crash states a run's directory may keep. */
    public List<RecordedDisk> withoutSecrets() {
        return paths.mayHoldSecrets() ? List.of() : all();
    }

    public RecordedDisk of(String node) {
        return Objects.requireNonNull(byNode.get(node), node);
    }

    public List<RecordedDisk> all() {
        return List.copyOf(byNode.values());
    }

    @Override
    public void close() {
        byNode.values().forEach(RecordedDisk::close);
    }
}
