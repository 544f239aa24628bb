package io.minos.scenarios.cluster;

import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.StoreNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The nodes of a managed cluster, with their machines and data directories. */
record PlacedNodes(ClusterSpec spec, Roster roster, StoreNodes store, Placement placement) implements Nodes, DataFiles {

    @Override
    public List<String> nodes() {
        return roster.names();
    }

    @Override
    public List<String> backends() {
        return spec.backends();
    }

    @Override
    public List<String> withData() {
        return ClusterShape.of(spec.program()).isStateless() ? backends() : nodes();
    }

    @Override
    public boolean answers(String node, Duration deadline) {
        return store.answers(node, deadline);
    }

    @Override
    public boolean answersAlone(String node) {
        return store.answersAlone(node);
    }

    @Override
    public Optional<String> spare() {
        return roster.spare();
    }

    @Override
    public String host(String node) {
        return placement.address(node);
    }

    @Override
    public OptionalInt port(String node) {
        return OptionalInt.of(roster.member(node).place().client().getPort());
    }

    @Override
    public Host machine(String node) {
        return placement.machine(node);
    }

    /** Beside the nodes' own directory. */
    @Override
    public Path commandOutputs() {
        return spec.directory().resolveSibling("commands");
    }

    @Override
    public Path data(String node) {
        return placement.data(node);
    }

    @Override
    public StoppedFiles files(String node) {
        return placement.files(node, spec.program().log());
    }
}
