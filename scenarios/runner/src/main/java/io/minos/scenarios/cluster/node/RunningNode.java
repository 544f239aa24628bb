package io.minos.scenarios.cluster.node;

import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.NodeThreads;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * A node whose process runs.
 *
 * @param data its data directory as commands on its host see it, which may be outside the node's mount namespace
 * @param expectExit declares that the end of the process is Minos's doing
 */
public record RunningNode(
        NodePlace place, Host host, long pid, Path data, Path log, DirectAccess access, Attempts.Step expectExit) {

    public String name() {
        return place.name();
    }

    /** Returns the ids of all its processes, separated by blanks. */
    String pids() throws IOException {
        return NodeThreads.of(host, pid).pids().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
