package io.minos.scenarios.cluster;

import io.minos.checker.history.SegmentEnd;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures the memory and the disk space that a node on this machine uses. */
final class NodeUsage {
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    private NodeUsage() {}

    /** @param pid of its process, which counts with all its descendants; empty if it is not running */
    static SegmentEnd.Usage of(OptionalLong pid, Path data) {
        long memory = pid.stream().mapToObj(ProcessHandle::of).flatMap(Optional::stream)
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants())).mapToLong(NodeUsage::memoryBytes).sum();
        return new SegmentEnd.Usage(memory, diskBytes(data.toFile()));
    }

    /** Mapped files are left out, since the kernel takes their pages back when it needs them. */
    private static long memoryBytes(ProcessHandle process) {
        try {
            Matcher found = ANONYMOUS.matcher(Files.readString(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1));
            return found.find() ? Long.parseLong(found.group(1)) << 10 : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    /** The node keeps running, so a file may vanish meanwhile; {@link File} then gives it a length of 0. */
    private static long diskBytes(File file) {
        File[] entries = file.listFiles();
        return entries == null ? file.length() : Arrays.stream(entries)
                .filter(entry -> !Files.isSymbolicLink(entry.toPath())).mapToLong(NodeUsage::diskBytes).sum();
    }
}
