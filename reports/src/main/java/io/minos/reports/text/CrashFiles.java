package io.minos.reports.text;

import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that a crash has left of a node, which a run keeps beside the node's log. */
public final class CrashFiles {
    public static final String INVITATION = "To start the store on the files that the crash left: ";
    /** Lists the ports of the cluster, because a store's files may hold the addresses of its members. */
    public static final String PORTS = "ports.txt";

    private static final String SUFFIX = ".crashed";

    private CrashFiles() {}

    /** @param nodes the directory of the nodes' logs */
    public static Path of(Path nodes, String node) {
        return nodes.resolve(node + SUFFIX);
    }

    public static boolean areIn(Path run) {
        return Stream.ofNullable(run.resolve("nodes").toFile().list())
                .flatMap(Stream::of)
                .anyMatch(name -> name.endsWith(SUFFIX));
    }
}
