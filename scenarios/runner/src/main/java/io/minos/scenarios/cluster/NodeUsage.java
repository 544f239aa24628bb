package io.minos.scenarios.cluster;

import io.minos.checker.history.SegmentEnd;
import io.minos.scenarios.cluster.node.NodeResources;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Measures the memory and the disk space that a node on this machine uses. */
final class NodeUsage {
    private NodeUsage() {}

    /** @param pid of its process, which counts with all its descendants; empty if it is not running */
    static SegmentEnd.Usage of(OptionalLong pid, Path data) {
        long memory = pid.stream()
                .mapToObj(ProcessHandle::of)
                .flatMap(Optional::stream)
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .mapToLong(process -> NodeResources.memoryBytes(process.pid()))
                .sum();
        return new SegmentEnd.Usage(memory, diskBytes(data.toFile()));
    }

    /** The node keeps running, so a file may vanish meanwhile; {@link File} then gives it a length of 0. */
    private static long diskBytes(File file) {
        File[] entries = file.listFiles();
        return entries == null
                ? file.length()
                : Arrays.stream(entries)
                        .filter(entry -> !Files.isSymbolicLink(entry.toPath()))
                        .mapToLong(NodeUsage::diskBytes)
                        .sum();
    }
}
