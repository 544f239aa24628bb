package io.minos.scenarios.run.hold;

import static io.minos.scenarios.run.hold.HoldNotice.row;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.NodeThreads;
import io.minos.scenarios.cluster.node.HeldNodes;
import io.minos.scenarios.cluster.node.RunningNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists the processes, addresses and files of held nodes.
 *
 * @param enter the words that lead into the user namespace of the nodes; empty if they have none
 */
record NodeListing(HeldNodes nodes, String enter) {
    private static final Set<String> WRAPPERS = Set.of("sh", "bash", "dash", "ash", "sudo", "timeout", "tini", "sleep");
    private static final int PROCESSES_MAX = 4;
    private static final String TRACER =
            "sed -n 's/^TracerPid:[^0-9]*\\([1-9]\\)/\\1/p' /proc/$1/task/*/status 2>/dev/null | sed 1q";
    private static final String HAS_OWN_NETWORK =
            "[ \"$(readlink /proc/$1/ns/net)\" = \"$(readlink /proc/self/ns/net)\" ] || echo yes";

    List<String> lines() {
        List<RunningNode> running = nodes.runningNodes();
        List<String> lines = new ArrayList<>();
        for (String name : nodes.names()) {
            if (!nodes.log(name).toFile().exists()) continue; // A spare node has never run.
            lines.add("");
            lines.addAll(running.stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .map(this::describe)
                    .orElse(List.of(row(name, "is down"))));
            lines.add(row("", "data " + nodes.data(name).toAbsolutePath().normalize()));
            lines.add(row("", "log  " + nodes.log(name).toAbsolutePath().normalize()));
        }
        return lines;
    }

    private List<String> describe(RunningNode node) {
        String address = ", address " + InetSocket.text(node.place().client());
        try {
            List<NodeThreads.Task> processes = processes(node);
            if (processes.isEmpty()) return List.of(row(node.name(), "is down"));
            List<String> lines = new ArrayList<>(List.of(row(
                    node.name(),
                    processes.stream()
                                    .limit(PROCESSES_MAX)
                                    .map(one -> "pid " + one.id() + " (" + one.name()
                                            + (one.state() == 'T' ? ", paused)" : ")"))
                                    .collect(Collectors.joining(", "))
                            + address)));
            access(node.host(), Long.toString(processes.get(0).id())).forEach(line -> lines.add(row("", line)));
            return lines;
        } catch (IOException e) {
            return List.of(row(node.name(), "pid " + node.pid() + address));
        }
    }

    /** Returns the store's own processes. A wrapper has a well-known name, or else no socket. */
    private static List<NodeThreads.Task> processes(RunningNode node) throws IOException {
        NodeThreads threads = NodeThreads.of(node.host(), node.pid());
        List<NodeThreads.Task> all = threads.tasks().stream()
                .filter(one -> threads.pids().contains(one.id()))
                .toList();
        List<NodeThreads.Task> named =
                all.stream().filter(one -> !WRAPPERS.contains(one.name())).toList();
        List<NodeThreads.Task> serving = named.stream()
                .filter(one -> node.host().equals(Host.HERE)
                        && !InetSocket.heldBy(one.id()).isEmpty())
                .toList();
        return !serving.isEmpty() ? serving : !named.isEmpty() ? named : all;
    }

    private List<String> access(Host host, String pid) throws IOException {
        List<String> lines = new ArrayList<>();
        if (!host.prefix().isEmpty()) {
            lines.add("host " + String.join(" ", host.prefix()));
        } else if (!host.run(HAS_OWN_NETWORK, pid).isBlank()) {
            lines.add("net  nsenter -t " + pid + (enter.isEmpty() ? " -n" : " -U -n --preserve-credentials"));
        }
        Optional.of(host.run(TRACER, pid).strip())
                .filter(tracer -> !tracer.isEmpty())
                .ifPresent(tracer ->
                        lines.add("is traced by pid " + tracer + "; end that process before you attach a debugger"));
        return lines;
    }
}
