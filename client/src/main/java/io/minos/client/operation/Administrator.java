package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.AlarmMember;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.AlarmResponse;
import io.minos.etcd.api.AlarmType;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.DefragmentResponse;
import io.minos.etcd.api.HashKVRequest;
import io.minos.etcd.api.HashKVResponse;
import io.minos.etcd.api.LeaseLeasesRequest;
import io.minos.etcd.api.LeaseLeasesResponse;
import io.minos.etcd.api.Member;
import io.minos.etcd.api.MemberAddRequest;
import io.minos.etcd.api.MemberAddResponse;
import io.minos.etcd.api.MemberListRequest;
import io.minos.etcd.api.MemberListResponse;
import io.minos.etcd.api.MemberPromoteRequest;
import io.minos.etcd.api.MemberPromoteResponse;
import io.minos.etcd.api.MemberRemoveRequest;
import io.minos.etcd.api.MemberRemoveResponse;
import io.minos.etcd.api.MemberUpdateRequest;
import io.minos.etcd.api.MemberUpdateResponse;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Says an operator's requests in etcd's calls, and its answers in the history's words. */
record Administrator(EtcdStore.Calls calls) {
    CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Action asked = operation.asked();
        if (operation instanceof Operation.Administration.MemberAdd add) {
            var request = MemberAddRequest.newBuilder().addPeerURLs(add.peerUrl()).setIsLearner(add.learner()).build();
            return calls.send(Rpc.MEMBER_ADD, request, MemberAddResponse::getHeader,
                    answer -> new Administration.MemberAdd(add.learner(), Long.toHexString(answer.getMember().getID())));
        } else if (asked instanceof Administration.MemberRemove remove) {
            return calls.send(Rpc.MEMBER_REMOVE, MemberRemoveRequest.newBuilder().setID(id(remove.id())).build(), MemberRemoveResponse::getHeader, answer -> asked);
        } else if (asked instanceof Administration.MemberPromote promote) {
            return calls.send(Rpc.MEMBER_PROMOTE, MemberPromoteRequest.newBuilder().setID(id(promote.id())).build(), MemberPromoteResponse::getHeader, answer -> asked);
        } else if (asked instanceof Administration.MemberList) {
            return calls.send(Rpc.MEMBER_LIST, MemberListRequest.getDefaultInstance(), MemberListResponse::getHeader,
                    answer -> new Administration.MemberList(members(answer.getMembersList()), attributes(answer.getMembersList())));
        } else if (asked instanceof MaintenanceAction.MemberUpdate update) {
            var request = MemberUpdateRequest.newBuilder().setID(id(update.id())).addAllPeerURLs(List.of(update.peerUrls().split(",")));
            return calls.send(Rpc.MEMBER_UPDATE, request.build(), MemberUpdateResponse::getHeader, answer -> new MaintenanceAction.MemberUpdate(
                    update.id(), update.peerUrls(), members(answer.getMembersList()), attributes(answer.getMembersList())));
        } else if (asked instanceof MaintenanceAction.HashKv hash) {
            return calls.send(Rpc.HASH_KV, HashKVRequest.newBuilder().setRevision(hash.revision()).build(), HashKVResponse::getHeader,
                    answer -> new MaintenanceAction.HashKv(hash.revision(), Integer.toUnsignedLong(answer.getHash()), answer.getCompactRevision()));
        } else if (asked instanceof MaintenanceAction.Status) {
            return calls.send(Rpc.STATUS, StatusRequest.getDefaultInstance(), StatusResponse::getHeader, Administrator::status);
        } else if (asked instanceof Administration.Alarms) {
            return calls.send(Rpc.ALARM, AlarmRequest.getDefaultInstance(), AlarmResponse::getHeader,
                    answer -> new Administration.Alarms(answer.getAlarmsList().stream().map(Administrator::alarm).toList()));
        } else if (asked instanceof Administration.Disarm disarm) {
            var request = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(id(disarm.member())).setAlarm(AlarmType.valueOf(disarm.kind())).build();
            return calls.send(Rpc.ALARM, request, AlarmResponse::getHeader,
                    answer -> new Administration.Disarm(disarm.kind(), disarm.member(), answer.getAlarmsList().stream().map(Administrator::alarm).toList()));
        } else if (asked instanceof Administration.Leases) {
            return calls.send(Rpc.LEASES, LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse::getHeader,
                    answer -> new Administration.Leases(answer.getLeasesList().stream().map(lease -> Long.toHexString(lease.getID())).toList()));
        } else if (asked instanceof Administration.Defragment) {
            return calls.send(Rpc.DEFRAGMENT, DefragmentRequest.getDefaultInstance(), DefragmentResponse::getHeader, answer -> asked);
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
