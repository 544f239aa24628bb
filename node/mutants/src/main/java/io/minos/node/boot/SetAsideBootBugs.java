package io.minos.node.boot;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.wal.Recovered;

/** Bugs of the blind test in the start of a member. */
public final class SetAsideBootBugs implements Bugs {
    @Plants(
            in = Boot.class,
            method = "isPartOf",
            setAside = true,
            bug = "a member that crashed between storing a received snapshot and noting it in its log starts from"
                    + " that snapshot, and fails at its next write (etcd issue 10219, etcd pull request 11888)")
    static boolean orphanSnapshotIsLoaded(Recovered recovered, SnapshotMark mark) {
        long first = recovered.snapshot().map(SnapshotMark::index).orElse(0L);
        return mark.index() >= first;
    }
}
