package io.minos.nemesis.members;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** An operator removes a member, and adds a new one in its place: at once, or to heal. */
public final class MemberChange implements Fault {
    /** Whether the new member learns first, and votes when it has caught up. */
    public static final Parameter<Boolean> LEARNER = Parameters.flag("learner", "false")
            .means("With `true`, the member that replaces the node joins as a learner first.");

    public static final FaultDefinition REPLACE = FaultDefinition.breaking(
                    Part.PROCESS, it -> new MemberChange(it, true, LEARNER.in(it.parameters())), LEARNER)
            .needs(Capability.FILES, Capability.MEMBERS)
            .performs(OperatorAction.REMOVE_MEMBER)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CHANGES_MEMBERS)
            .drawn(Role.PROCEDURE
                    .of(3, LEADER, FOLLOWER)
                    .with("learner", "true", "false")
                    .ifNodeCanBeLost())
            .says(
                    "An operator removes the targets and adds new members in their place.",
                    SharedHelp.REPLACEMENT,
                    SharedHelp.MEMBER_EVIDENCE);
    public static final FaultDefinition REMOVE = FaultDefinition.breaking(
                    Part.PROCESS, it -> new MemberChange(it, false, false))
            .needs(Capability.FILES, Capability.MEMBERS)
            .performs(OperatorAction.REMOVE_MEMBER)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CHANGES_MEMBERS)
            .drawn(Role.PROCEDURE.of(1.5, LEADER, FOLLOWER).ifNodeCanBeLost())
            .says("An operator removes the targets, and later adds new members.", SharedHelp.MEMBER_EVIDENCE);

    private final Capabilities cluster;
    private final Succession succession;
    private final List<String> targets;
    private final boolean replace;
    private final boolean learner;
    /** Whose places are empty, or may be. */
    private final Set<String> vacant = new LinkedHashSet<>();

    private MemberChange(Injection it, boolean replace, boolean learner) {
        this.cluster = it.cluster();
        this.succession = new Succession(cluster);
        this.targets = it.targets();
        this.replace = replace;
        this.learner = learner;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Membership members = cluster.get(Membership.class);
        for (String node : targets) {
            Set<String> before = members.list();
            vacant.add(node);
            succession.leave(node);
            if (replace) {
                fill(node);
            }
            seen.accept(difference(node, before, members.list()));
        }
    }

    private void fill(String node) throws IOException {
        succession.join(node, learner);
        vacant.remove(node);
    }

    static Evidence difference(String node, Set<String> before, Set<String> now) {
        String detail = node + ": the members were " + String.join(", ", before) + " and are " + String.join(", ", now);
        return before.equals(now) ? Evidence.against("members", detail) : Evidence.proof("members", detail);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(vacant, node -> {
            succession.leave(node); // unless it has
            fill(node);
            seen.accept(Evidence.note("members", node + " is a member again, a new one"));
        });
    }
}
