package io.minos.nemesis.testkit;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.nemesis.cluster.LogFiles;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.cluster.WallClocks;
import io.minos.nemesis.cluster.WriteProbe;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.fault.BackupRestorer;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** A fake cluster that has most capabilities in one object. */
public interface WholeCluster
        extends Nodes, Processes, LeaderQuery, WallClocks, LogFiles, DataFiles, WriteProbe, BackupRestorer {

    /** Returns this cluster as capabilities, without a network and disks. */
    default Capabilities capabilities() {
        Capabilities all = Capabilities.of(this)
                .with(Processes.class, this)
                .with(LeaderQuery.class, this)
                .with(WallClocks.class, this)
                .with(LogFiles.class, this)
                .with(DataFiles.class, this)
                .with(WriteProbe.class, this)
                .with(BackupRestorer.class, this)
                .with(Operators.class, operators())
                .with(Restarts.class, restarts());
        return membership().map(members -> all.with(Membership.class, members)).orElse(all);
    }

    /** Returns this cluster as capabilities, with all that this network can do. */
    default Capabilities capabilities(Network network) {
        Capabilities linked = capabilities().with(Network.class, network);
        if (network instanceof HostNetwork hosts) {
            return linked.with(Packets.class, hosts::interference);
        }
        return network instanceof Fabric fabric ? linked.with(Fabric.class, fabric) : linked;
    }

    default Optional<Membership> membership() {
        return Optional.empty();
    }

    default Operators operators() {
        return Operators.NONE;
    }

    default Restarts restarts() {
        return Restarts.NONE;
    }

    @Override
    default Path data(String node) throws IOException {
        throw new IOException("Minos does not know where " + node + " keeps its data");
    }

    @Override
    default StoppedFiles files(String node) throws IOException {
        return new StoppedFiles(machine(node), data(node), "*");
    }

    @Override
    default Optional<Path> logFile(String node) {
        return Optional.empty();
    }

    @Override
    default boolean hasSmallQuota() {
        return false;
    }

    @Override
    default boolean takesWrites(String node) {
        return put(node, "minos/probe", new byte[1]).isEmpty();
    }

    @Override
    default OptionalLong wallClock(String node) {
        return OptionalLong.empty();
    }

    @Override
    default Contents.Restored restoreBeside(String node) throws IOException {
        throw new IOException("Minos cannot restore a backup of this store");
    }
}
