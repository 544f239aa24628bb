package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.AlarmMember;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.AlarmType;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.HashKVRequest;
import io.minos.etcd.api.LeaseLeasesRequest;
import io.minos.etcd.api.Member;
import io.minos.etcd.api.MemberAddRequest;
import io.minos.etcd.api.MemberListRequest;
import io.minos.etcd.api.MemberPromoteRequest;
import io.minos.etcd.api.MemberRemoveRequest;
import io.minos.etcd.api.MemberUpdateRequest;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Says an operator's requests in etcd's calls, and its answers in the history's words. */
record Administrator(EtcdStore store) {
    CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Action asked = operation.asked();
        if (operation instanceof Operation.Administration.MemberAdd add) {
            var request = MemberAddRequest.newBuilder().addPeerURLs(add.peerUrl()).setIsLearner(add.learner()).build();
            return store.send(Rpc.MEMBER_ADD, request,
                    answer -> new Administration.MemberAdd(add.learner(), Long.toHexString(answer.getMember().getID())));
        } else if (asked instanceof Administration.MemberRemove remove) {
            return store.send(Rpc.MEMBER_REMOVE, MemberRemoveRequest.newBuilder().setID(id(remove.id())).build(), answer -> asked);
        } else if (asked instanceof Administration.MemberPromote promote) {
            return store.send(Rpc.MEMBER_PROMOTE, MemberPromoteRequest.newBuilder().setID(id(promote.id())).build(), answer -> asked);
        } else if (asked instanceof Administration.MemberList) {
            return store.send(Rpc.MEMBER_LIST, MemberListRequest.getDefaultInstance(),
                    answer -> new Administration.MemberList(members(answer.getMembersList()), attributes(answer.getMembersList())));
        } else if (asked instanceof MaintenanceAction.MemberUpdate update) {
            var request = MemberUpdateRequest.newBuilder().setID(id(update.id())).addAllPeerURLs(List.of(update.peerUrls().split(",")));
            return store.send(Rpc.MEMBER_UPDATE, request.build(), answer -> new MaintenanceAction.MemberUpdate(
                    update.id(), update.peerUrls(), members(answer.getMembersList()), attributes(answer.getMembersList())));
        } else if (asked instanceof MaintenanceAction.HashKv hash) {
            return store.send(Rpc.HASH_KV, HashKVRequest.newBuilder().setRevision(hash.revision()).build(),
                    answer -> new MaintenanceAction.HashKv(hash.revision(), Integer.toUnsignedLong(answer.getHash()),
                            answer.getCompactRevision(), answer.getHashRevision()));
        } else if (asked instanceof MaintenanceAction.Status) {
            return store.send(Rpc.STATUS, StatusRequest.getDefaultInstance(), Administrator::status);
        } else if (asked instanceof Administration.Alarms) {
            return store.send(Rpc.ALARM, AlarmRequest.getDefaultInstance(),
                    answer -> new Administration.Alarms(answer.getAlarmsList().stream().map(Administrator::alarm).toList()));
        } else if (asked instanceof Administration.Disarm disarm) {
            var request = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(id(disarm.member())).setAlarm(AlarmType.valueOf(disarm.kind())).build();
            return store.send(Rpc.ALARM, request,
                    answer -> new Administration.Disarm(disarm.kind(), disarm.member(), answer.getAlarmsList().stream().map(Administrator::alarm).toList()));
        } else if (asked instanceof Administration.Leases) {
            return store.send(Rpc.LEASES, LeaseLeasesRequest.getDefaultInstance(),
                    answer -> new Administration.Leases(answer.getLeasesList().stream().map(lease -> Long.toHexString(lease.getID())).toList()));
        } else if (asked instanceof Administration.Defragment) {
            return store.send(Rpc.DEFRAGMENT, DefragmentRequest.getDefaultInstance(), answer -> asked);
        }
        throw EtcdStore.unknown(asked);
    }

    private static long id(String hex) {
        return Long.parseUnsignedLong(hex, 16);
    }

    static List<Action.Member> members(List<Member> members) {
        return members.stream().map(member -> new Action.Member(Long.toHexString(member.getID()), member.getIsLearner())).toList();
    }

    private static List<MemberAttributes> attributes(List<Member> members) {
        return members.stream().map(member -> new MemberAttributes(Long.toHexString(member.getID()), member.getName(),
                String.join(",", member.getPeerURLsList()), String.join(",", member.getClientURLsList()))).toList();
    }

    private static Action status(StatusResponse status) {
        return new MaintenanceAction.Status(status.getVersion(), Long.toHexString(status.getLeader()), status.getRaftTerm(),
                status.getRaftIndex(), status.getRaftAppliedIndex(), status.getDbSize(), status.getDbSizeInUse(),
                status.getIsLearner(), status.getErrorsList());
    }

    private static Action.Alarm alarm(AlarmMember alarm) {
        return new Action.Alarm(alarm.getAlarm().name(), Long.toHexString(alarm.getMemberID()));
    }
}
