package io.minos.nemesis.internal.process;

import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.LEADER;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.internal.DrawRule.Role;
import io.minos.nemesis.internal.Fault;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.nemesis.internal.FaultDefinition.Part;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Each target in turn is stopped gently, started again, and serves before the next. There is nothing to heal. */
public final class RollingRestart implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(Part.PROCESS, it -> new RollingRestart(it.cluster(), it.targets()))
            .needs(Capability.RESTARTS)
            .traits(FaultTrait.ENDS_PROCESS)
            .drawn(Role.EXCLUSIVE.of(1.5, ALL, LEADER))
            .says("Each target in turn is stopped gracefully, started again, and serves before the next.");

    private final Rollout rollout;

    public RollingRestart(Capabilities cluster, List<String> targets) {
        rollout = new Rollout(cluster, targets, cluster.get(Restarts.class)::restart);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        observe(seen);
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        rollout.goOn(seen);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        rollout.end(seen);
    }
}
