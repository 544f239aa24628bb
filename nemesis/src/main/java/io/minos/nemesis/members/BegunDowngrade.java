package io.minos.nemesis.members;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.etcd.EtcdHelp;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import java.io.IOException;
import java.util.function.Consumer;

/** An operator begins a downgrade, and cancels it to heal. No node changes its program. */
public record BegunDowngrade(Operators operators, String node) implements Fault {
    /** It is exclusive because a cluster that is going down may refuse a new member of the newer version. */
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.MEMBERSHIP,
                    it -> new BegunDowngrade(
                            it.cluster().get(Operators.class), it.targets().get(0)))
            .forOneNode()
            .needs(Capability.OPERATORS, Capability.DOWNGRADES)
            .drawn(Role.EXCLUSIVE.of(2, Aim.RANDOM))
            .says("An operator begins a downgrade, and later cancels it.", EtcdHelp.DOWNGRADE);

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        seen.accept(Evidence.proof("answer", node + ": " + operators.beginDowngrade(node)));
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        operators.cancelDowngrade();
    }
}
