package io.minos.nemesis.members;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The leader is asked to hand over, to the target if that is another node. There is nothing to heal. */
public record HandOver(Capabilities cluster, String target) implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.MEMBERSHIP,
                    it -> new HandOver(it.cluster(), it.targets().get(0)))
            .forOneNode()
            .needs(Capability.LEADER, Capability.OPERATORS)
            .performs(OperatorAction.TRANSFER_LEADER)
            .drawn(Role.OPERATION.of(3, FOLLOWER))
            .says("Leadership moves to the target, or away from it if it already leads.", SharedHelp.LEADER_EVIDENCE);

    private static final Duration ANSWERS_WITHIN = Duration.ofMillis(700);
    private static final Duration LEADS_WITHIN = Duration.ofSeconds(5);

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        String leader = cluster.leader().orElseThrow(() -> new IOException("nobody leads"));
        String next = target.equals(leader) ? follower(leader) : target;
        String said = DeclaredOperators.announced(
                cluster,
                Moment.Work.LEADERSHIP_TRANSFER,
                "move-leader",
                leader,
                next,
                () -> cluster.get(Operators.class).handOver(leader, next));
        boolean handedOver = Deadline.await(
                LEADS_WITHIN, () -> cluster.leader().filter(next::equals).isPresent());
        Optional<String> now = cluster.leader();
        seen.accept(
                handedOver
                        ? Evidence.proof("leader-change", leader + " → " + next + ": " + said)
                        : Evidence.against(
                                "leader-change",
                                leader + " was to hand over to " + next + ", and "
                                        + now.map(node -> node + " leads").orElse("nobody leads")));
    }

    private String follower(String leader) throws IOException {
        return cluster.names().stream()
                .filter(node -> !node.equals(leader) && cluster.nodes().answers(node, ANSWERS_WITHIN))
                .findFirst()
                .orElseThrow(() -> new IOException("no node answers that " + leader + " could hand over to"));
    }

    @Override
    public void heal(Consumer<Evidence> seen) {}
}
