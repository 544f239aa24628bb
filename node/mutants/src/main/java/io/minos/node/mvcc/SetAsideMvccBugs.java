package io.minos.node.mvcc;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;

/** Bugs of the blind test in watches. */
public final class SetAsideMvccBugs implements Bugs {
    @Plants(
            in = WatchHub.class,
            method = "catchUpLater",
            setAside = true,
            bug = "watches on a member that catches up from a snapshot miss the events that the snapshot covers "
                    + "(etcd issue 8411)")
    static void watchSkipsSnapshotEvents(WatchHub hub, Watcher watcher, long snapshotRevision) {}

    @Plants(
            in = WatchHub.class,
            method = "isCompactedFor",
            setAside = true,
            bug = "a watch whose next events are compacted away continues after them instead of being cancelled "
                    + "(kine issue 220, kine pull request 238)")
    static boolean watchSkipsCompactedEvents(WatchHub hub, Watcher watcher) {
        return false;
    }
}
