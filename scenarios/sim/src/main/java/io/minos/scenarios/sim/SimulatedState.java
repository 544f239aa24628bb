package io.minos.scenarios.sim;

import io.minos.nemesis.fault.ClusterState;
import io.minos.node.sim.SimulatedCluster;
import io.minos.node.sim.SimulatedMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the simulated members and clients are at. */
final class SimulatedState implements ClusterState {
    private final SimulatedCluster cluster;
    private final Supplier<Optional<Duration>> leaseEnds;
    private long term;
    private long electedAfterNanos = -Duration.ofDays(1).toNanos();
    private long lookedNanos = electedAfterNanos;

    SimulatedState(SimulatedCluster cluster, Supplier<Optional<Duration>> leaseEnds) {
        this.cluster = cluster;
        this.leaseEnds = leaseEnds;
    }

    /** Who leads now and did not when this was asked last was elected since; a term has one leader. */
    @Override
    public Optional<Reign> reign() {
        Optional<SimulatedMember> leader = cluster.leader();
        if (leader.isPresent() && leader.get().status().term() != term) {
            term = leader.get().status().term();
            electedAfterNanos = lookedNanos;
        }
        lookedNanos = cluster.now();
        return leader.map(leads ->
                new Reign(SimulatedSystem.name(leads.id()), term, Duration.ofNanos(cluster.now() - electedAfterNanos)));
    }

    @Override
    public Map<String, Long> lags() {
        Map<String, Long> lags = new TreeMap<>();
        cluster.leader()
                .map(SimulatedMember::status)
                .ifPresent(leader -> cluster.members().values().stream()
                        .filter(member -> member.isUp() && member.id() != leader.id())
                        .forEach(member -> lags.put(
                                SimulatedSystem.name(member.id()),
                                Math.max(0, leader.commit() - member.status().applied()))));
        return lags;
    }

    @Override
    public Optional<Duration> leaseEnds() {
        return leaseEnds.get();
    }

    @Override
    public List<String> snapshotReceivers() {
        return cluster.leader().stream()
                .flatMap(leader ->
                        leader.published().snapshotReceivers().stream().filter(id -> hears(id, leader.id())))
                .map(SimulatedSystem::name)
                .toList();
    }

    private boolean hears(long id, long leader) {
        SimulatedMember follower = cluster.members().get(id);
        return follower != null && follower.isUp() && follower.status().leader() == leader;
    }
}
