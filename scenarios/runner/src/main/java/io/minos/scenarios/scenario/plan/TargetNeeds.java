package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.store.Backends;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Refuses a fault that could never reach its target in a cluster of this shape. */
final class TargetNeeds {
    private final List<String> backends;
    private final List<String> names;
    private final boolean onlyBackendsKeepData;

    /** @param stateless whether the nodes that serve clients keep no data, and have no leader among themselves */
    TargetNeeds(int nodes, int backendCount, boolean stateless) {
        backends = Backends.names(backendCount);
        names = Stream.concat(IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number), backends.stream())
                .toList();
        onlyBackendsKeepData = stateless && backendCount > 0;
    }

    /** @throws ScenarioException if a fault of the scenario or of one of its episodes cannot reach its target */
    void require(Scenario scenario) {
        scenario.faults().forEach(fault -> require(scenario.name(), fault, fault.optional() || fault.isOfStorm()));
        for (Episode episode : scenario.episodes()) {
            episode.node().named().forEach(node -> requireNode(scenario.name(), node));
            if (!episode.optional() && episode.node().choices().anyMatch(this::isMissingFollower)) {
                throw new ScenarioException(scenario.name() + ": an episode is aimed at a follower, and one node has"
                        + " none; add nodes, or aim it at the leader");
            }
            episode.faults().forEach(fault -> require(scenario.name(), withRole(fault, episode), episode.optional()));
        }
    }

    /** An episode's node and its peers are all backends, or none of them is. */
    private FaultSpec withRole(FaultSpec fault, Episode episode) {
        if (!Episode.ROLES.contains(fault.target())) {
            return fault;
        }
        Target node = episode.node();
        return fault.withTarget(
                node.named().findAny().isPresent()
                        ? node
                        : node.needsLeader() ? new Target.Leader() : new Target.Any());
    }

    /** @param mayMiss whether only a wrong name is a mistake, because the fault is written for clusters of any shape */
    private void require(String name, FaultSpec fault, boolean mayMiss) {
        Stream.concat(fault.target().named(), fault.namedNodes().stream()).forEach(node -> requireNode(name, node));
        if (fault.namesItsNodes()) {
            return;
        }
        for (Target choice : fault.target().choices().toList()) {
            if (isMissingFollower(mayMiss ? fault.target() : choice)) {
                throw new ScenarioException(name + ": a fault is aimed at a follower, and one node has none;"
                        + " add nodes, or aim it at the leader");
            }
            if (!mayMiss || choice instanceof Target.Named) {
                whyUnreachable(fault, choice).ifPresent(why -> {
                    throw new ScenarioException(name + ": " + fault.kind().text() + " cannot hit " + why);
                });
            }
        }
    }

    private void requireNode(String name, String node) {
        if (Backends.includes(node) && !backends.contains(node)) {
            throw new ScenarioException(name + ": a fault names " + node + ", and the cluster has "
                    + (backends.isEmpty()
                            ? "no backends; its nodes are n1, n2 and so on"
                            : "the backends " + String.join(", ", backends)));
        } else if (!names.contains(node) && names.size() == 1) { // The plan has shrunk a store that forms no cluster.
            throw new ScenarioException(name + ": a fault names " + node + ", and this store runs only on n1");
        }
    }

    private boolean isMissingFollower(Target target) {
        return target instanceof Target.Follower && names.size() == 1;
    }

    private Optional<String> whyUnreachable(FaultSpec fault, Target target) {
        if (fault.kind().needsClients()) {
            Optional<String> backend = onlyBackendsKeepData && target instanceof Target.Leader
                    ? Optional.of("the leader")
                    : target.named().filter(backends::contains).findFirst();
            return backend.map(node -> node + ", which is a backend and has no clients; aim it at a node such as n1,"
                    + " or hit the backend's links with partition-one-way or latency");
        } else if (fault.kind().needsData() && onlyBackendsKeepData) {
            if (target instanceof Target.Follower && backends.size() == 1) {
                return Optional.of("a follower, because only b1 keeps data; aim it at b1");
            }
            return target.named()
                    .filter(node -> !backends.contains(node))
                    .findFirst()
                    .map(node -> node + ", which keeps no data; aim it at a backend such as b1");
        } else if (fault.kind().isBetweenNodes()
                && meansAll(target)
                && fault.ways(names, names).isEmpty()) {
            return Optional.of("all nodes at once, because no other side is left; aim it at fewer nodes");
        }
        return Optional.empty();
    }

    private boolean meansAll(Target target) {
        return target.group().isPresent()
                ? backends.isEmpty() && target.nodesMax(names.size()) == names.size()
                : target instanceof Target.All || target.named().toList().containsAll(names);
    }
}
