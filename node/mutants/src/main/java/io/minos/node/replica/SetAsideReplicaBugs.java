package io.minos.node.replica;

import io.minos.node.apply.SetAsideApplyBugs;
import io.minos.node.apply.StateMachine;
import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.outcome.EtcdError;
import io.minos.node.raft.ReadState;
import io.minos.node.raft.SnapshotMark;

/** Bugs of the blind test in the replica. */
public final class SetAsideReplicaBugs implements Bugs {
    /** The number of entries by which the stored index lags behind the data. */
    private static final int ENTRIES_IN_BATCH = 5;

    @Plants(
            in = Replica.class,
            method = "beginSnapshot",
            setAside = true,
            bug = "the log is released while its snapshot is still being written, so a crash in between leaves a "
                    + "member that cannot start (verdi-raft issue 51)")
    static void logIsReleasedBeforeSnapshot(Replica replica) {
        SnapshotMark mark = replica.raft.markAt(replica.state.appliedIndex());
        replica.snapshots.begun();
        replica.effects.snapshots().add(new Effects.SaveSnapshot(mark, replica.state.capture()));
        replica.effects.releases().add(mark);
    }

    @Plants(
            in = Replica.class,
            method = "beginSnapshot",
            setAside = true,
            bug = "defragmentation stores the data with an outdated applied index, and the last entries are "
                    + "applied again after a restart (etcd pull request 14730)")
    static void defragmentationStoresOldIndex(Replica replica) {
        SnapshotPolicy policy = replica.snapshots;
        boolean defragments = policy.wanted && !policy.failedBefore;
        long applied = replica.state.appliedIndex();
        long index = defragments ? Math.max(policy.takenIndex + 1, applied - ENTRIES_IN_BATCH) : applied;
        SnapshotMark mark = replica.raft.markAt(index);
        policy.begun();
        replica.effects
                .snapshots()
                .add(new Effects.SaveSnapshot(
                        mark, SetAsideApplyBugs.captureAs(replica.state, mark.index(), mark.term())));
    }

    @Plants(
            in = Replica.class,
            method = "snapshotFailed",
            setAside = true,
            bug = "a snapshot that could not be written counts as saved, and the log before it is released "
                    + "(VoltDB pull request 4855)")
    static void failedSnapshotCountsAsSaved(Replica replica, Event.SnapshotFailed failed) {
        replica.snapshotSaved(failed.mark());
    }

    @Plants(
            in = Replica.class,
            method = "replaceState",
            setAside = true,
            bug = "a member that learns of a removal from a snapshot keeps the removed member in its list (Arc "
                    + "pull request 863, etcd issue 13196)")
    static void removedMemberSurvivesSnapshot(Replica replica, StateMachine next) {
        next.found(replica.state.members().values().stream()
                .filter(old -> next.isRemoved(old.getID()))
                .toList());
        replica.callers.installed(replica.state.auth(), next.auth());
        replica.state = next;
    }

    /** RedisRaft said NOLEADER. In etcd's API that error is indeterminate, so this one uses a definite error. */
    @Plants(
            in = Replica.class,
            method = "stoppedLeading",
            setAside = true,
            bug = "a leader that steps down rejects its pending writes with a definite error, although they may "
                    + "still be committed (RedisRaft issue 23)")
    static void rejectedWriteIsApplied(Replica replica) {
        replica.leases.demoted(replica.state.lessor());
        for (long call : replica.proposals.expiredCalls(Long.MAX_VALUE)) {
            replica.replies.refuse(call, EtcdError.TOO_MANY_REQUESTS);
        }
    }

    @Plants(
            in = LinearizableReads.class,
            method = "answersNewestRequest",
            setAside = true,
            bug = "a late response to a repeated ReadIndex request confirms newer reads, which are then stale "
                    + "(etcd issue 20418)")
    static boolean lateReadIndexIsAccepted(LinearizableReads reads, ReadState state) {
        return true;
    }

    @Plants(
            in = Callers.class,
            method = "passwordChanged",
            setAside = true,
            bug = "a token stays valid after its user's password has changed (etcd issue 5719)")
    static void tokenOutlivesPassword(Callers callers, String user) {}
}
