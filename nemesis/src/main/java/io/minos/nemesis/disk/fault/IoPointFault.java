package io.minos.nemesis.disk.fault;

import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.process.fault.ThreadStall;
import java.io.IOException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A crash, an error or a delay at one system call of each target, one target after the other. */
public final class IoPointFault implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.PROCESS, IoPointFault::new, IoPointSpec.parameters())
            .needs(Capability.PROCESSES, Capability.DISKS)
            .traits(FaultTrait.CONDITIONAL)
            .traitsBy(IoPointFault::facts)
            .by(Mechanism.TRACER)
            .by(Mechanism.IO_POINTS)
            .says(
                    "At one system call a node is killed or loses power, or the call is torn, fails or is delayed.",
                    """
                    call and file select the calls. A call includes its variants, such as renameat2. The file is a \
                    path in the data directory, or its last components; "." is the directory itself, and a rename \
                    matches by its old name. count says which matching call is hit, counted from the start of the \
                    fault.
                    The call any stands for all calls that change files. The call read is a read of a file. accept, \
                    receive and send are calls on any socket, and take no file. read, accept, receive and send cannot \
                    be made to fail, or be torn.
                    The action kill stops the node at the call. power-cut also loses unsynced data, by state and \
                    posix (see that fault). torn-write cuts the power when only the first sectors of a write, pwrite \
                    or msync have reached the disk. eio and enospc fail the call; with position: after, it still \
                    takes effect. Healing restarts the node after all of these.
                    The action delay only holds the calling thread up. The parameter delay, of at most 60 s, does \
                    that before any other action. The action record lists all matching calls in the run's commands/. \
                    It breaks nothing, and so never has evidence: give it optional: true.
                    With during: load, the fault waits for the call. With compaction, defragmentation or snapshot, \
                    Minos sends that request; keep is the number of revisions that the compaction retains. With \
                    start, Minos kills the node, leaves it down for the time in down (at most 60 s), and traces its \
                    restart. It may miss the calls of the first milliseconds.
                    Writes through a memory mapping or io_uring cannot be hit. 'minos faults io-point --learn' lists \
                    a store's calls.
                    """,
                    SharedHelp.TRACING);

    private final List<IoTrap> traps;

    private IoPointFault(Injection it) {
        IoPointSpec spec = IoPointSpec.of(it.parameters());
        traps = it.targets().stream().map(node -> new IoTrap(it, spec, node)).toList();
    }

    /** Returns the kinds that this fault amounts to, with their traits. */
    private static FaultFacts facts(Map<String, String> parameters) {
        IoPointSpec spec = IoPointSpec.of(parameters);
        Map<String, FaultDefinition> kinds = new LinkedHashMap<>();
        spec.calls()
                .forEach(call -> kinds.putAll(
                        switch (spec.action()) {
                            case KILL -> Map.of("kill", Kill.DEFINITION);
                            case POWER_CUT, TORN_WRITE -> Map.of("power-cut", PowerCut.DEFINITION);
                            case EIO -> Map.of("disk-error", BadSyncs.FAILING);
                            case ENOSPC -> Map.of("disk-full", DiskFull.DEFINITION);
                            case DELAY ->
                                IoPointSpec.SOCKET_CALLS.contains(call)
                                        ? Map.of("stall-thread", ThreadStall.DEFINITION)
                                        : Map.of("slow-disk", BadSyncs.SLOW);
                            case RECORD -> Map.<String, FaultDefinition>of();
                        }));
        if (spec.activity() == IoActivity.START || spec.action().failsCall()) {
            kinds.put("kill", Kill.DEFINITION); // The node is killed for its start, and to heal a failed call.
        }
        Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
        kinds.values().forEach(kind -> traits.addAll(kind.facts(Map.of()).traits()));
        traits.remove(FaultTrait.CRASHES); // It takes effect at its call, which need not be the first exit.
        return new FaultFacts(traits, List.copyOf(kinds.keySet()));
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(traps, trap -> trap.inject(seen));
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        Attempts.each(traps, trap -> trap.observe(seen));
    }

    @Override
    public void detach(Consumer<Evidence> seen) throws IOException {
        Attempts.each(traps, trap -> trap.disarm(seen));
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        // A node may need the others to start, so none of them may still be frozen.
        Attempts attempts = new Attempts();
        traps.forEach(trap -> attempts.attempt(() -> trap.disarm(seen)));
        traps.forEach(trap -> attempts.attempt(() -> trap.restart(seen)));
        attempts.finish();
    }
}
