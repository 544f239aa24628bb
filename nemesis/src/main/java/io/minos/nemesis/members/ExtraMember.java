package io.minos.nemesis.members;

import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An operator adds one more member, which learns and then may vote, and removes it to heal. */
public final class ExtraMember implements Fault {
    private static final Parameter<Boolean> PROMOTE = Parameters.flag("promote", "true")
            .means("With `true`, the learner is promoted to a voter before it is removed.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.MEMBERSHIP, ExtraMember::new, PROMOTE)
            .forOneNode()
            .needs(Capability.MEMBERS, Capability.SPARE_NODE)
            .performs(OperatorAction.ADD_LEARNER)
            .traits(FaultTrait.CHANGES_MEMBERS, FaultTrait.ADDS_NODE)
            .drawn(Role.PROCEDURE.of(1.5, RANDOM).with("promote", "true", "false"))
            .says(
                    "An operator adds a learner, which may become a voter, and removes it again.",
                    """
                    Clients and other faults ignore the extra node, and no member can be replaced meanwhile.
                    """,
                    SharedHelp.MEMBER_EVIDENCE);

    private final Capabilities cluster;
    private final Succession succession;
    private final boolean promote;
    private Optional<String> added = Optional.empty();

    private ExtraMember(Injection it) {
        cluster = it.cluster();
        succession = new Succession(cluster);
        promote = PROMOTE.in(it.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Membership members = cluster.get(Membership.class);
        String node = cluster.nodes()
                .spare()
                .filter(spare -> cluster.pid(spare).isEmpty())
                .orElseThrow(() -> new IOException("there is no free place for one more node"));
        Set<String> before = members.list();
        added = Optional.of(node);
        members.add(node, true);
        cluster.processes().join(node);
        if (promote) {
            succession.promote(node);
        }
        seen.accept(MemberChange.difference(node, before, members.list()));
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (added.isPresent()) {
            succession.leave(added.get());
            seen.accept(Evidence.note("members", added.get() + " was removed"));
            added = Optional.empty();
        }
    }
}
