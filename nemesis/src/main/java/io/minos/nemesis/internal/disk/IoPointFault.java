package io.minos.nemesis.internal.disk;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.internal.Attempts;
import io.minos.nemesis.internal.Fault;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.nemesis.internal.FaultDefinition.Mechanism;
import io.minos.nemesis.internal.FaultDefinition.Part;
import io.minos.nemesis.internal.Injection;
import io.minos.nemesis.internal.IoPointSpec;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** A crash, an error or a delay at one system call of each target, one target after the other. */
public final class IoPointFault implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, IoPointFault::new, IoPointSpec.parameters())
            .needing(IoTracer::missing).needs(Capability.PROCESSES, Capability.DISKS)
            .traits(FaultTrait.CONDITIONAL).traitsBy(given -> IoPointSpec.of(given).facts()).by(Mechanism.TRACER)
            .says("At one system call a node is killed or loses power, or the call is torn, fails or is delayed.");

    private final List<IoTrap> traps;

    private IoPointFault(Injection it) {
        IoPointSpec spec = IoPointSpec.of(it.spec().parameters());
        traps = it.targets().stream().map(node -> new IoTrap(it, spec, node)).toList();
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
    public void heal(Consumer<Evidence> seen) throws IOException {
        // A node may need the others to start, so none of them may still be frozen.
        Attempts attempts = new Attempts();
        traps.forEach(trap -> attempts.attempt(() -> trap.disarm(seen)));
        traps.forEach(trap -> attempts.attempt(() -> trap.restart(seen)));
        attempts.finish();
    }
}
