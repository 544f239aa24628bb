package io.minos.node.raft;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;

/** Bugs of the blind test in Raft. */
public final class SetAsideRaftBugs implements Bugs {
    @Plants(
            in = Followers.class,
            method = "ownMatchIndex",
            setAside = true,
            bug = "the only voter acknowledges writes that its disk does not hold yet (etcd issue 14370)")
    static long onlyVoterAnswersBeforeSync(Followers followers) {
        return countedAsDurable(followers.log);
    }

    @Plants(in = RaftLog.class, method = "deliverableTo", setAside = true)
    static long onlyVoterAnswersBeforeSync(RaftLog log) {
        return Math.min(log.commit(), countedAsDurable(log));
    }

    private static long countedAsDurable(RaftLog log) {
        return log.membership().voters().size() == 1 ? log.lastIndex() : log.durableTo();
    }

    @Plants(
            in = Leadership.class,
            method = "isTransferOverdue",
            setAside = true,
            bug = "a leadership transfer whose target does not take over is never given up, and the leader takes "
                    + "no more writes (openraft issue 1747)")
    static boolean leaderTransferNeverEnds(Leadership leadership, int ticks) {
        return false;
    }

    @Plants(
            in = SnapshotTransfer.class,
            method = "tick",
            setAside = true,
            bug = "a leader does not send a snapshot again that a follower missed, so the follower never catches "
                    + "up (Dgraph pull request 2707, etcd issue 10225)")
    static void lostSnapshotIsNotResent(SnapshotTransfer transfer, int ticksMax) {}
}
