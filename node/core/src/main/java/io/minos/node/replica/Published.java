package io.minos.node.replica;

import io.minos.etcd.api.AlarmMember;
import io.minos.etcd.api.Member;
import io.minos.etcd.api.StatusResponse;
import io.minos.node.mvcc.Stamp;
import io.minos.node.outcome.EtcdError;
import io.minos.node.raft.RaftStatus;
import io.minos.node.v2.auth.V2Auth;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A member's own picture of itself after a step: what needs no agreement (status, members, metrics). Immutable.
 *
 * @param members as of what it has applied, by id (unsigned)
 * @param removedMembers ids that no member has, or will have, again
 * @param removed it is no member any more and never will be: it serves nobody, and its process may end
 * @param snapshotReceivers to whom it has a snapshot on its way
 */
public record Published(
        RaftStatus raft,
        long revision,
        long compactRevision,
        long authRevision,
        Stamp stamp,
        List<AlarmMember> alarms,
        SortedMap<Long, Member> members,
        SortedSet<Long> removedMembers,
        V2Auth v2Auth,
        long sizeBytes,
        long sizeInUseBytes,
        int proposalsPending,
        int watchStreams,
        int watchers,
        int watchersBehind,
        boolean removed,
        List<Long> snapshotReceivers) {
    /** Returns the response to a status request. */
    public StatusResponse status(String version, boolean isLearner) {
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .setHeader(stamp().header(revision()))
                .setVersion(version)
                .setDbSize(sizeBytes())
                .setLeader(raft().leader())
                .setRaftIndex(raft().commit())
                .setRaftTerm(raft().term())
                .setRaftAppliedIndex(raft().applied())
                .setDbSizeInUse(sizeInUseBytes())
                .setIsLearner(isLearner);
        if (raft().leader() == 0) {
            status.addErrors(EtcdError.NO_LEADER.text());
        }
        alarms().forEach(alarm -> status.addErrors(
                "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm() + " "));
        return status.build();
    }
}
