package io.minos.node.sim;

/** Worlds like another, but for one thing. */
public final class Worlds {
    private Worlds() {}

    public static WorldOptions with(WorldOptions world, WorldOptions.Disk disk) {
        return new WorldOptions(world.members(), world.net(), disk, world.clocks(), world.node());
    }

    private static WorldOptions with(WorldOptions world, WorldOptions.Node node) {
        return new WorldOptions(world.members(), world.net(), world.disk(), world.clocks(), node);
    }

    public static WorldOptions withQuota(WorldOptions world, long bytes) {
        WorldOptions.Node node = world.node();
        return with(
                world,
                new WorldOptions.Node(
                        node.tick(),
                        node.electionTicks(),
                        node.electionSpreadTicks(),
                        node.heartbeatTicks(),
                        node.requestTimeout(),
                        bytes,
                        node.snapshotCount(),
                        node.catchUpEntries(),
                        node.snapshotPartBytes(),
                        node.appendBytesMax(),
                        node.inflightMax(),
                        node.watchFragmentBytes(),
                        node.watchProgress(),
                        node.compactRetention()));
    }

    public static WorldOptions withSnapshots(WorldOptions world, long count, int catchUpEntries) {
        WorldOptions.Node node = world.node();
        return with(
                world,
                new WorldOptions.Node(
                        node.tick(),
                        node.electionTicks(),
                        node.electionSpreadTicks(),
                        node.heartbeatTicks(),
                        node.requestTimeout(),
                        node.quotaBytes(),
                        count,
                        catchUpEntries,
                        node.snapshotPartBytes(),
                        node.appendBytesMax(),
                        node.inflightMax(),
                        node.watchFragmentBytes(),
                        node.watchProgress(),
                        node.compactRetention()));
    }
}
