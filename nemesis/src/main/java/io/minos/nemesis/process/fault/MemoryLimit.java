package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Puts each target into a {@link MemoryCgroup}. A node that the kernel kills there is started again to heal. */
public final class MemoryLimit implements Fault {

    private static final Parameter<Long> LEAVE = Parameters.bytes("leave", "1MiB")
            .means("The node keeps the memory that it has, and may take this much more.");

    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, MemoryLimit::new, LEAVE)
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.CONDITIONAL, FaultTrait.STALLS, FaultTrait.ENDS_PROCESS)
            .traitsBy(parameters -> new FaultFacts(Set.of(), List.of("kill")))
            .by(Mechanism.MEMORY_LIMIT)
            .drawn(Role.OUTAGE
                    .of(3, LEADER, LEADER, FOLLOWER)
                    .scaled("leave", 16, 2048, "KiB")
                    .ifDeclared())
            .says(
                    "The targets may take only a little more memory; a node that the kernel kills is started again.",
                    """
                    The node moves into a cgroup of its own. It keeps the memory that it has, and may take as much \
                    more as leave says, without swap. Files in a tmpfs do not count. At the limit the kernel reclaims \
                    memory, and kills the node if it finds none. Healing starts such a node again.
                    It needs root or a delegated memory controller. A hunt draws it only if promises.survives lists \
                    it.
                    Evidence: the kernel counts reclaim or an OOM kill in the node's cgroup.
                    """);

    private static final String WHAT = "memory";
    private static final Duration EXIT_WITHIN = Duration.ofSeconds(2);

    private final Capabilities cluster;
    private final List<String> targets;
    private final long leaveBytes;
    private final Map<String, MemoryCgroup> cgroups = new LinkedHashMap<>();
    /** The nodes that were limited, and have not been seen to run since their limit was lifted. */
    private final Set<String> limited = new LinkedHashSet<>();

    MemoryLimit(Injection injection) {
        cluster = injection.cluster();
        targets = injection.targets();
        leaveBytes = LEAVE.in(injection.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> limit(node, seen));
    }

    private void limit(String node, Consumer<Evidence> seen) throws IOException {
        OptionalLong pid = cluster.pid(node);
        if (pid.isEmpty()) {
            seen.accept(Evidence.against(WHAT, node + " was not running"));
            return;
        }
        NodeThreads threads = NodeThreads.of(cluster.nodes().machine(node), pid.getAsLong());
        cgroups.put(node, MemoryCgroup.around(threads, leaveBytes));
        limited.add(node);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        attempts.attempt(() -> Attempts.each(cgroups.keySet(), node -> lift(node, cgroups.remove(node), seen)));
        attempts.attempt(() -> Attempts.each(limited, node -> {
            if (cluster.pid(node).isEmpty()) {
                cluster.processes().start(node);
                seen.accept(Evidence.note("process", node + " was started again"));
            }
            limited.remove(node);
        }));
        attempts.finish();
    }

    private void lift(String node, MemoryCgroup cgroup, Consumer<Evidence> seen) throws IOException {
        MemoryCgroup.Counts counts = cgroup.lift();
        seen.accept(evidence(node, counts));
        cgroup.held()
                .lapse()
                .ifPresent(why -> seen.accept(Evidence.malfunction("heartbeat", "the limit on " + node + " " + why)));
        // The kernel kills one process. Kubernetes and systemd then end the others, so no store has to do without it.
        if (counts.oomKills() > 0
                && !Deadline.await(EXIT_WITHIN, () -> cluster.pid(node).isEmpty())) {
            cluster.processes().kill(node);
        }
    }

    private Evidence evidence(String node, MemoryCgroup.Counts counts) {
        String limit = "its limit of " + (leaveBytes >> 10) + " KiB more";
        if (counts.oomKills() > 0) {
            return Evidence.proof(
                            WHAT,
                            node + " met " + limit + ", and its cgroup had "
                                    + Quantity.of(counts.oomKills(), "OOM kill"))
                    .stating(EvidenceFacts.of(EvidenceKind.OOM_KILL, node, FaultTrait.STALLS, FaultTrait.ENDS_PROCESS));
        }
        if (counts.reclaims() > 0) {
            return Evidence.proof(
                            WHAT,
                            node + " met " + limit + " " + Quantity.of(counts.reclaims(), "time")
                                    + ", and the kernel reclaimed its memory")
                    .stating(EvidenceFacts.of(EvidenceKind.MEMORY_RECLAIM, node, FaultTrait.STALLS));
        }
        return Evidence.against(WHAT, node + " never met " + limit + "; lower leave, or raise the load");
    }
}
