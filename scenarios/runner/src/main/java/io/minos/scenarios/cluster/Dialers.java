package io.minos.scenarios.cluster;

import io.minos.nemesis.network.NodePids;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the gates whose connections are the nodes', and remembers who else dialed. Thread-safe. */
final class Dialers implements NodePids {
    private final Supplier<Map<String, Long>> nodes;
    private final Set<Long> strangers = new ConcurrentSkipListSet<>();

    Dialers(Supplier<Map<String, Long>> nodes) {
        this.nodes = nodes;
    }

    @Override
    public Map<String, Long> running() {
        return nodes.get();
    }

    @Override
    public Set<Long> commands() {
        return Exec.tiedPids();
    }

    @Override
    public void stranger(long pid) {
        strangers.add(pid);
    }

    /** Why a cluster may not form although its nodes run; empty when nothing speaks for it. */
    String suspicion() throws IOException {
        String others = described(strangers.stream()); // one of a node that has ended is no reason
        if (!others.isEmpty()) {
            return "; a process that connects to its peers does not descend from the started command, as a node must, and is left running: "
                    + others;
        }
        ProcessTable table = ProcessTable.now();
        String hidden = described(running().values().stream()
                .flatMap(pid -> table.tree(pid).stream())
                .filter(pid -> !ProcFs.isOpen(pid)));
        return hidden.isEmpty()
                ? ""
                : "; only root can tell whose connections these have, since they run as another user: " + hidden;
    }

    private static String described(Stream<Long> pids) {
        return pids.filter(ProcFs::alive).map(ProcFs::describe).collect(Collectors.joining(", "));
    }
}
