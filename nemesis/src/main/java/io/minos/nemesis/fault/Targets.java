package io.minos.nemesis.fault;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Whom a fault can hit now. A process that is dead already cannot be killed, nor a link be cut twice: aimed there by chance, a fault would
 * have no effect, or spoil that of another, through no fault of the store's.
 *
 * @param inForce whether a fault of this kind is in force at this node
 * @param allowed whether these nodes may all be under faults, besides those that are
 */
record Targets(Capabilities cluster, BiPredicate<FaultKind, String> inForce, Predicate<Collection<String>> allowed) {
    /** Whether there is somebody; not asked of what names its links, nor of names that no node has, about which there is a complaint when it is injected. */
    boolean any(FaultSpec spec, List<String> leaders) {
        return spec.namesItsNodes()
                ? allowed.test(spec.namedNodes())
                : any(spec.kind(), spec.target(), free(spec.kind()), leaders);
    }

    private boolean any(FaultKind kind, Target target, List<String> free, List<String> leaders) {
        if (target instanceof Target.OneOf one) {
            return one.targets().stream().allMatch(choice -> any(kind, choice, free, leaders));
        } else if (target instanceof NodeGroup group) {
            return !draw(group, kind, free, leaders, new SplittableRandom(0)).isEmpty();
        } else if (target instanceof Target.Named named) {
            return free.containsAll(named.nodes()) && allowed.test(named.nodes())
                    || !cluster.names().containsAll(named.nodes());
        } else if (target instanceof Target.Leader) {
            return leaders.stream().anyMatch(free::contains);
        } else if (target instanceof Target.Follower) {
            return !leaders.isEmpty() && !leaders.containsAll(ledBy(leaders, free));
        }
        return !free.isEmpty() && (target instanceof Target.Any || allowed.test(cluster.names()));
    }

    /** @throws IllegalStateException there is nobody; the message says why */
    List<String> choose(FaultSpec spec, List<String> leaders, RandomGenerator random) {
        Target target = spec.namesItsNodes() ? new Target.Named(spec.namedNodes()) : spec.target();
        while (target instanceof Target.OneOf one) {
            target = one.targets().get(random.nextInt(one.targets().size()));
        }
        List<String> free = free(spec.kind());
        if (target instanceof NodeGroup group) {
            return group.require(draw(group, spec.kind(), free, leaders, random));
        }
        boolean allAreMeant = target instanceof Target.Named
                || target instanceof Target.All && spec.kind().definition().part() != Part.PROCESS;
        List<String> among = target instanceof Target.Named
                ? cluster.names()
                : allAreMeant || free.isEmpty() ? eligible(spec.kind()) : free;
        List<String> chosen = target.chooseAmong(target.needsLeader() ? ledBy(leaders, among) : among, leaders, random);
        if (!allowed.test(chosen)) {
            throw new IllegalStateException("with " + String.join(", ", chosen)
                    + " more nodes would be under faults than the blast radius allows");
        }
        return chosen;
    }

    /** A group is of backends if the fault needs their data or their leader, and otherwise of the other nodes. */
    private List<String> draw(
            NodeGroup group, FaultKind kind, List<String> free, List<String> leaders, RandomGenerator random) {
        List<String> backends = cluster.nodes().backends();
        boolean ofBackends = group.needsLeader()
                ? !leaders.isEmpty() && backends.containsAll(leaders)
                : kind.needsData() && backends.containsAll(cluster.nodes().withData());
        List<String> tier = cluster.names().stream()
                .filter(node -> backends.contains(node) == ofBackends)
                .toList();
        return group.draw(tier.size(), free.stream().filter(tier::contains).toList(), leaders, allowed, random);
    }

    /** A backend is no follower of a node that has clients. */
    private List<String> ledBy(List<String> leaders, List<String> nodes) {
        List<String> backends = cluster.nodes().backends();
        return nodes.stream()
                .filter(node -> !backends.contains(node) || backends.containsAll(leaders))
                .toList();
    }

    /** Backends have no clients, and the other nodes may have no data. */
    private List<String> eligible(FaultKind kind) {
        return (kind.needsData() ? cluster.nodes().withData() : cluster.names())
                .stream()
                        .filter(node -> !kind.needsClients()
                                || !cluster.nodes().backends().contains(node))
                        .toList();
    }

    /** A process can have only one tracer. */
    private static boolean shareTracer(FaultKind kind, FaultKind other) {
        return kind.definition().uses(Mechanism.TRACER) && other.definition().uses(Mechanism.TRACER);
    }

    private List<String> free(FaultKind kind) {
        Part part = kind.definition().part();
        List<FaultKind> inTheWay = Arrays.stream(FaultKind.values())
                .filter(other -> other.definition().breaks(part) || shareTracer(kind, other))
                .toList();
        return eligible(kind).stream()
                .filter(node -> inTheWay.stream().noneMatch(other -> inForce.test(other, node)))
                .filter(node -> allowed.test(List.of(node)))
                .filter(node -> part != Part.PROCESS || cluster.pid(node).isPresent())
                .toList();
    }
}
