package io.minos.scenarios.cluster;

import io.minos.checker.history.Action;
import io.minos.checker.history.Recorder;
import io.minos.scenarios.cluster.node.NodeStates;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes of a {@link ManagedCluster}, as the ageing of a store handles them. */
final class MovableNodes implements NodeStates {
    private final Roster roster;
    private final StoreNodes store;
    private final Placement placement;
    private final NodeLifecycle processes;
    private final List<Integer> ports;
    private volatile boolean resumes;

    MovableNodes(Roster roster, StoreNodes store, Placement placement, NodeLifecycle processes, List<Integer> ports) {
        this.roster = roster;
        this.store = store;
        this.placement = placement;
        this.processes = processes;
        this.ports = ports;
    }

    @Override
    public Map<String, Path> directories() {
        return !(placement instanceof LocalNodes)
                ? Map.of()
                : roster.founders().stream()
                        .collect(Collectors.toMap(
                                Member::name,
                                member -> placement.data(member.name()),
                                (one, other) -> one,
                                TreeMap::new));
    }

    @Override
    public List<Integer> ports() {
        return ports;
    }

    @Override
    public String addresses() {
        return roster.founders().stream()
                .map(Member::place)
                .map(place -> place.name() + " " + place.client() + " " + place.peerPorts() + " "
                        + new TreeMap<>(place.reached()))
                .collect(Collectors.joining("; "));
    }

    @Override
    public void resume(List<Action> earlier, String keyPrefix, String oldPrefix) {
        resumes = true;
        if (store instanceof RunKeys.Clients clients) {
            clients.resume(
                    earlier,
                    Optional.of(keyPrefix)
                            .filter(prefix -> !prefix.isEmpty())
                            .map(prefix -> new RunKeys(prefix, key -> key.startsWith(oldPrefix))));
        }
    }

    @Override
    public boolean canRenameKeys() {
        return store instanceof RunKeys.Clients;
    }

    /** A node that founded the cluster alone now needs a majority before it serves. */
    void launchIfResumed(Recorder recorder) throws IOException {
        if (resumes) {
            processes.continueIn(recorder);
            launchAll();
        }
    }

    @Override
    public void killNodes() throws IOException {
        for (Member member :
                roster.founders().stream().sorted(startOrder().reversed()).toList()) {
            if (member.process().isAlive()) processes.kill(member.name());
        }
    }

    @Override
    public void restartNodes() throws IOException {
        launchAll();
        for (Member member : roster.founders()) processes.start(member.name());
    }

    private void launchAll() throws IOException {
        for (Member member : roster.founders().stream().sorted(startOrder()).toList()) {
            placement.awaitDependencies(member.name());
            processes.launch(member);
        }
    }

    private Comparator<Member> startOrder() {
        return Comparator.<Member, Boolean>comparing(member -> !Backends.includes(member.name()))
                .thenComparingInt(member -> placement.startRank(member.name()));
    }
}
