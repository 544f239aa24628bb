package io.minos.nemesis.members;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The primary is killed, and an operator promotes a standby. To heal, the old primary joins without its data, since it
 * may hold writes that its successor lacks.
 */
public final class Failover implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, Failover::new)
            .forOneNode()
            .needs(Capability.PROCESSES, Capability.FILES, Capability.LEADER, Capability.STANDBYS)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CHANGES_MEMBERS)
            .drawn(Role.EXCLUSIVE.of(6, Aim.LEADER))
            .says(
                    "The primary is killed and a standby is promoted; the old primary later joins as a new standby.",
                    """
                    The target must be the leader, and the store must declare the operator action promote. Healing \
                    erases the old leader's data. If no standby was promoted, healing only restarts the old leader.
                    """,
                    SharedHelp.LEADER_EVIDENCE);
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(2);
    private static final Duration LEADS_WITHIN = Duration.ofSeconds(10);
    private static final Duration RETURNS_WITHIN = Duration.ofSeconds(30);

    private final Injection injection;
    private final Capabilities cluster;
    private final String primary;
    /** The standbys that could be promoted, with the processes that they had then. */
    private final Map<String, OptionalLong> candidates = new HashMap<>();

    private boolean killed;
    private boolean replaced;

    private Failover(Injection injection) {
        this.injection = injection;
        cluster = injection.cluster();
        primary = injection.targets().get(0);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        List<String> standbys = cluster.names().stream()
                .filter(node -> !node.equals(primary) && cluster.nodes().answers(node, ANSWERS_WITHIN))
                .toList();
        if (standbys.isEmpty() || cluster.leader().filter(primary::equals).isEmpty()) {
            seen.accept(Evidence.against(
                    "leader-change", standbys.isEmpty() ? "no standby answers" : primary + " is not the leader"));
            return;
        }
        String standby = standbys.get(injection.random().nextInt(standbys.size()));
        standbys.forEach(node -> candidates.put(node, cluster.pid(node)));
        killed = true;
        cluster.processes().kill(primary);
        injection.network().refuseClients(primary);
        cluster.get(DeclaredOperators.class).promoteStandby(standby);
        seen.accept(
                Deadline.await(LEADS_WITHIN, () -> successor().isPresent())
                        ? Evidence.proof(
                                "leader-change", primary + " → " + successor().orElse(standby))
                        : Evidence.against(
                                "leader-change", "promote succeeded for " + standby + ", but no standby leads"));
    }

    /** The action may choose another standby, such as the one with the longest log. */
    private Optional<String> successor() {
        Optional<String> next = cluster.leader().filter(leader -> !leader.equals(primary));
        replaced |= next.isPresent();
        return next;
    }

    /** Another fault may have hit a standby as it was promoted. The old primary would then be a second one. */
    private boolean wasPromotedUnseen() throws IOException {
        if (!Deadline.await(
                RETURNS_WITHIN,
                () -> successor().isPresent()
                        || candidates.keySet().stream()
                                .allMatch(node -> cluster.pid(node).isPresent()
                                        && cluster.nodes().answers(node, ANSWERS_WITHIN)))) {
            throw new IOException(primary + " stays down, because a standby that does not answer may be promoted");
        }
        boolean restarted =
                candidates.keySet().stream().anyMatch(one -> !cluster.pid(one).equals(candidates.get(one)));
        return Deadline.await(
                restarted ? LEADS_WITHIN : ANSWERS_WITHIN,
                () -> replaced || successor().isPresent());
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (killed && (replaced || wasPromotedUnseen())) {
            var succession = new Succession(cluster);
            succession.leave(primary);
            succession.join(primary, false);
            seen.accept(Evidence.note("members", primary + " has joined as a new standby"));
        } else if (killed) {
            Kill.acceptClients(injection.network(), primary);
            cluster.processes().start(primary);
        }
        killed = false;
    }
}
