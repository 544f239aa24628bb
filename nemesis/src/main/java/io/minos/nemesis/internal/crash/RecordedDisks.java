package io.minos.nemesis.internal.crash;

import io.minos.nemesis.disk.NodeDisks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The capability of a cluster whose nodes run under a {@link DiskRecorder}. */
public final class RecordedDisks implements AutoCloseable {
    private final Map<String, RecordedDisk> byNode = new LinkedHashMap<>();

    /** The nodes' files may take a third of the heap together. */
    public RecordedDisks(NodeDisks disks, List<String> nodes) {
        long bytesMax = Runtime.getRuntime().maxMemory() / 3 / nodes.size();
        nodes.forEach(node -> byNode.put(node, new RecordedDisk(disks, node, bytesMax)));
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
