package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.NodeHolds;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** SIGKILL, and a start on the same data to heal. */
public final class Kill implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, it -> new Kill(it, it.targets()))
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CRASHES)
            .drawn(Role.OUTAGE.of(8, LEADER, LEADER, FOLLOWER, RANDOM, ALL, ALL))
            .says("The targets are killed by SIGKILL, and started again on the same data.",
                    """
                    A kill loses nothing that the node has written, even unsynced; use power-cut for that. Healing \
                    waits up to 90 s for the node to respond, or only 5 s if a network fault or a pause is in force.
                    Evidence: the process exits with status 137, and the node no longer responds.
                    """);

    private static final int BY_SIGKILL = 128 + 9;
    private static final Duration ANSWERS_WITHIN = Duration.ofMillis(700);
    private static final int ACCEPT_ATTEMPTS = 20;
    /** A process that writes to a slow disk, or gives much memory back, dies when that is done. */
    private static final Duration GONE_WITHIN = Duration.ofSeconds(60);

    private final Optional<Network> network;
    private final Capabilities cluster;
    private final List<String> targets;
    private final Set<String> killed = new LinkedHashSet<>();
    /** Whether an earlier fault has shown that a killed node is silent. */
    private boolean probed;
    private Optional<String> last = Optional.empty();

    public Kill(Injection it, List<String> targets) {
        this(it.cluster(), targets);
        probed = it.probed();
    }

    public Kill(Capabilities cluster, List<String> targets) {
        this.network = cluster.find(Network.class);
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        for (String node : targets) {
            attempts.attempt(() -> seen.accept(kill(node)));
        }
        for (String node : killed) {
            network.ifPresent(proxies -> attempts.attempt(() -> proxies.refuseClients(node)));
            if (!probed && cluster.nodes().answers(node, ANSWERS_WITHIN)) {
                seen.accept(Evidence.malfunction("answer", node + " still answers, so the process that Minos started is not the node; start the store itself, in the foreground"));
            }
        }
        attempts.finish();
    }

    private Evidence kill(String node) throws IOException {
        OptionalLong pid = cluster.pid(node);
        if (pid.isEmpty()) {
            return Evidence.against("process", node + " was not running");
        }
        killed.add(node);
        HostProcess process = HostProcess.of(cluster.nodes().machine(node), pid.getAsLong());
        int status;
        try {
            status = cluster.processes().kill(node);
        } catch (IOException e) {
            return lateDeath(node, process, e);
        }
        String detail = node + ": pid " + pid.getAsLong() + " ended with exit status " + status;
        if (!process.hasEnded()) {
            return Evidence.against("process", detail + ", but its process is still there");
        }
        return status == BY_SIGKILL ? Evidence.proof("process", detail) : Evidence.against("process", detail + ", not by SIGKILL");
    }

    private static Evidence lateDeath(String node, HostProcess process, IOException notYet) throws IOException {
        if (Deadline.await(GONE_WITHIN, process::hasEnded)) {
            return Evidence.proof("process", node + ": pid " + process.pid() + " was killed, and ended late");
        }
        throw notYet;
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        restart(false, seen);
    }

    /** @param damaged whether the nodes' files were changed, so that they may never answer */
    public void restart(boolean damaged, Consumer<Evidence> seen) throws IOException {
        Map<String, Evidence> started = new ConcurrentHashMap<>();
        Attempts attempts = new Attempts();
        killed.forEach(node -> network.ifPresent(proxies -> attempts.attempt(() -> acceptClients(proxies, node))));
        // Nodes start together, but after the backends that they may need.
        killed.stream().collect(Collectors.groupingBy(node -> (cluster.nodes().backends().contains(node) ? 0 : 2)
                        + (last.equals(Optional.of(node)) ? 1 : 0), TreeMap::new, Collectors.toList())).values()
                .forEach(wave -> attempts.attempt(() ->
                        Attempts.together(wave, node -> started.put(node, start(node, damaged)))));
        killed.stream().filter(started::containsKey).map(started::get).forEach(seen);
        killed.removeAll(started.keySet());
        attempts.finish();
    }

    /** Has this node start after the others. */
    public void startLast(Optional<String> node) {
        last = node;
    }

    /** Another process may hold the port for a moment. */
    public static void acceptClients(Network network, String node) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                network.acceptClients(node);
                return;
            } catch (IOException e) {
                if (attempt == ACCEPT_ATTEMPTS || !Deadline.pause(100)) {
                    throw e;
                }
            }
        }
    }

    private Evidence start(String node, boolean damaged) throws IOException {
        if (damaged) {
            cluster.processes().startDamaged(node);
        } else {
            cluster.processes().start(node);
        }
        if (cluster.find(NodeHolds.Hold.class).filter(hold -> hold.hasDeferred(node)).isPresent()) {
            return Evidence.note("process", node + " stays down until another fault is healed");
        }
        long pid = cluster.pid(node).orElseThrow(() -> new IOException(node + " was started and has no process"));
        return Evidence.note("process", node + ": started again as pid " + pid);
    }
}
