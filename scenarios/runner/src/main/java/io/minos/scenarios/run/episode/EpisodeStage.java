package io.minos.scenarios.run.episode;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.ScheduledFault;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.store.Backends;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** The running cluster on which episodes and storms are played. */
public record EpisodeStage(
        ClusterLifecycle cluster,
        ClusterState state,
        FaultScheduler scheduler,
        StateSensors sensors,
        EpisodeClients clients,
        LongSupplier historyNanos) {
    /** A read has reached its node by then, ahead of the messages that the heal lets through. */
    private static final Duration HEAD_START = Duration.ofMillis(3);

    /** Begins a fault. A node that it takes away is read as it returns, when its state is the most likely to be stale. */
    public ScheduledFault begin(FaultSpec fault) {
        boolean isOutage =
                fault.kind().definition().drawRule().stream().allMatch(rule -> rule.role() == DrawRule.Role.OUTAGE);
        List<String> away = isOutage ? fault.target().named().toList() : List.of();
        return scheduler.begin(fault, clients::writes, () -> {
            away.forEach(clients::readAt);
            if (!away.isEmpty()) scheduler.rest(HEAD_START);
        });
    }

    public List<String> backends() {
        return cluster.capability(NodeInspection.class)
                .map(nodes -> nodes.capabilities().nodes().backends())
                .orElse(List.of());
    }

    /** Returns the nodes that are of the same sort as this one: the backends, or those that have clients. */
    public List<String> tierOf(String node) {
        return Backends.includes(node) ? backends() : cluster.nodes();
    }

    /** Returns whether a node has died by itself. Only the run's recovery phase starts such a node. */
    public boolean hasDeadNode() {
        return cluster.nodes().stream().anyMatch(cluster::isCrashed);
    }
}
