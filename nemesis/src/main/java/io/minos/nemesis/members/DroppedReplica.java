package io.minos.nemesis.members;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.SharedHelp;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** An operator scales the data down, so that running nodes lose their replicas, and scales it up again to heal. */
public final class DroppedReplica implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(Part.MEMBERSHIP, DroppedReplica::new)
            .needs(Capability.OPERATORS, Capability.DECLARED_ACTIONS)
            .performs(OperatorAction.DROP_REPLICA)
            .traits(FaultTrait.CHANGES_MEMBERS)
            .drawn(Role.EXCLUSIVE.of(3, Aim.LEADER, Aim.FOLLOWER).ifNodeCanBeLost())
            .says("The targets lose their replicas, and later get new ones.", SharedHelp.OPERATOR_COMMANDS);

    private final Injection injection;
    /** A request that failed may have taken effect too. */
    private final Set<String> asked = new LinkedHashSet<>();

    private DroppedReplica(Injection injection) {
        this.injection = injection;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        for (String node : injection.targets()) {
            asked.add(node);
            String effect = operators().maintain(OperatorAction.DROP_REPLICA, node, 0);
            seen.accept(Evidence.proof("members", node + ": " + effect));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(asked, node -> {
            operators().addReplica(node);
            asked.remove(node);
            seen.accept(Evidence.note("members", node + " has a replica again"));
        });
    }

    private DeclaredOperators operators() {
        return injection.cluster().get(DeclaredOperators.class);
    }
}
