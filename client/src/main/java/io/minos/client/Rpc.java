package io.minos.client;

import com.google.protobuf.Message;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.AlarmResponse;
import io.minos.etcd.api.AuthenticateRequest;
import io.minos.etcd.api.AuthenticateResponse;
import io.minos.etcd.api.CampaignRequest;
import io.minos.etcd.api.CampaignResponse;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.CompactionResponse;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.DefragmentResponse;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.DeleteRangeResponse;
import io.minos.etcd.api.DowngradeRequest;
import io.minos.etcd.api.DowngradeResponse;
import io.minos.etcd.api.HashKVRequest;
import io.minos.etcd.api.HashKVResponse;
import io.minos.etcd.api.LeaderRequest;
import io.minos.etcd.api.LeaderResponse;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.LeaseLeasesRequest;
import io.minos.etcd.api.LeaseLeasesResponse;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.LeaseRevokeResponse;
import io.minos.etcd.api.LeaseTimeToLiveRequest;
import io.minos.etcd.api.LeaseTimeToLiveResponse;
import io.minos.etcd.api.LockRequest;
import io.minos.etcd.api.LockResponse;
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
import io.minos.etcd.api.MoveLeaderRequest;
import io.minos.etcd.api.MoveLeaderResponse;
import io.minos.etcd.api.ProclaimRequest;
import io.minos.etcd.api.ProclaimResponse;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.RangeStreamResponse;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.ResignRequest;
import io.minos.etcd.api.ResignResponse;
import io.minos.etcd.api.SnapshotRequest;
import io.minos.etcd.api.SnapshotResponse;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.UnlockRequest;
import io.minos.etcd.api.UnlockResponse;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A call of etcd's API. Its gRPC method is the one that the schema gives this type of response.
 *
 * @param path where it is posted to the JSON gateway, as in etcd's {@code rpc.proto}
 * @param readOnly whether a request changes nothing, so that its failure is always definite
 * @param streamed whether the answer comes in a stream's clothes, {@code {"result":…}}
 */
public record Rpc<Q extends Message, R extends Message>(String path, R answer, Predicate<Q> readOnly, boolean streamed) {
    public static final Rpc<RangeRequest, RangeResponse> RANGE = reading("/v3/kv/range", RangeResponse.getDefaultInstance());
    /** Since etcd 3.7, and only by gRPC. A call returns all chunks merged, which is the response of {@link #RANGE}. */
    public static final Rpc<RangeRequest, RangeStreamResponse> RANGE_STREAM =
            new Rpc<>("/v3/kv/rangestream", RangeStreamResponse.getDefaultInstance(), q -> true, true);
    public static final Rpc<PutRequest, PutResponse> PUT = writing("/v3/kv/put", PutResponse.getDefaultInstance());
    public static final Rpc<DeleteRangeRequest, DeleteRangeResponse> DELETE = writing("/v3/kv/deleterange", DeleteRangeResponse.getDefaultInstance());
    public static final Rpc<TxnRequest, TxnResponse> TXN = new Rpc<>("/v3/kv/txn", TxnResponse.getDefaultInstance(), Rpc::readsOnly, false);
    public static final Rpc<CompactionRequest, CompactionResponse> COMPACT = writing("/v3/kv/compaction", CompactionResponse.getDefaultInstance());
    public static final Rpc<LeaseGrantRequest, LeaseGrantResponse> LEASE_GRANT = writing("/v3/lease/grant", LeaseGrantResponse.getDefaultInstance());
    public static final Rpc<LeaseRevokeRequest, LeaseRevokeResponse> LEASE_REVOKE = writing("/v3/lease/revoke", LeaseRevokeResponse.getDefaultInstance());
    public static final Rpc<LeaseKeepAliveRequest, LeaseKeepAliveResponse> LEASE_KEEP_ALIVE =
            new Rpc<>("/v3/lease/keepalive", LeaseKeepAliveResponse.getDefaultInstance(), q -> false, true);
    public static final Rpc<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> LEASE_TIME_TO_LIVE =
            reading("/v3/lease/timetolive", LeaseTimeToLiveResponse.getDefaultInstance());
    public static final Rpc<LeaseLeasesRequest, LeaseLeasesResponse> LEASES = reading("/v3/lease/leases", LeaseLeasesResponse.getDefaultInstance());
    public static final Rpc<MemberListRequest, MemberListResponse> MEMBER_LIST = reading("/v3/cluster/member/list", MemberListResponse.getDefaultInstance());
    public static final Rpc<MemberAddRequest, MemberAddResponse> MEMBER_ADD = writing("/v3/cluster/member/add", MemberAddResponse.getDefaultInstance());
    public static final Rpc<MemberRemoveRequest, MemberRemoveResponse> MEMBER_REMOVE = writing("/v3/cluster/member/remove", MemberRemoveResponse.getDefaultInstance());
    public static final Rpc<MemberPromoteRequest, MemberPromoteResponse> MEMBER_PROMOTE = writing("/v3/cluster/member/promote", MemberPromoteResponse.getDefaultInstance());
    public static final Rpc<MemberUpdateRequest, MemberUpdateResponse> MEMBER_UPDATE = writing("/v3/cluster/member/update", MemberUpdateResponse.getDefaultInstance());
    public static final Rpc<LockRequest, LockResponse> LOCK = writing("/v3/lock/lock", LockResponse.getDefaultInstance());
    public static final Rpc<UnlockRequest, UnlockResponse> UNLOCK = writing("/v3/lock/unlock", UnlockResponse.getDefaultInstance());
    public static final Rpc<CampaignRequest, CampaignResponse> CAMPAIGN = writing("/v3/election/campaign", CampaignResponse.getDefaultInstance());
    public static final Rpc<ProclaimRequest, ProclaimResponse> PROCLAIM = writing("/v3/election/proclaim", ProclaimResponse.getDefaultInstance());
    public static final Rpc<LeaderRequest, LeaderResponse> LEADER = reading("/v3/election/leader", LeaderResponse.getDefaultInstance());
    public static final Rpc<ResignRequest, ResignResponse> RESIGN = writing("/v3/election/resign", ResignResponse.getDefaultInstance());
    public static final Rpc<AlarmRequest, AlarmResponse> ALARM = new Rpc<>("/v3/maintenance/alarm", AlarmResponse.getDefaultInstance(),
            q -> q.getAction() == AlarmRequest.AlarmAction.GET, false);
    public static final Rpc<StatusRequest, StatusResponse> STATUS = reading("/v3/maintenance/status", StatusResponse.getDefaultInstance());
    public static final Rpc<DefragmentRequest, DefragmentResponse> DEFRAGMENT = writing("/v3/maintenance/defragment", DefragmentResponse.getDefaultInstance());
    /** To be asked of the leader; answered when the other one leads. */
    public static final Rpc<MoveLeaderRequest, MoveLeaderResponse> MOVE_LEADER = writing("/v3/maintenance/transfer-leadership", MoveLeaderResponse.getDefaultInstance());
    /** Since etcd 3.5. */
    public static final Rpc<DowngradeRequest, DowngradeResponse> DOWNGRADE =
            writing("/v3/maintenance/downgrade", DowngradeResponse.getDefaultInstance());
    /** The answer's token says who asks, in the header {@code Authorization}. */
    public static final Rpc<AuthenticateRequest, AuthenticateResponse> AUTHENTICATE = reading("/v3/auth/authenticate", AuthenticateResponse.getDefaultInstance());
    /** The gateway of etcd 3.4 has no path for it; {@code /v3/maintenance/hash} is the RPC {@code Hash} in every version. */
    public static final Rpc<HashKVRequest, HashKVResponse> HASH_KV = reading("/v3/maintenance/hashkv", HashKVResponse.getDefaultInstance());
    /** For {@link Streams#open}: the database in pieces, and after them the SHA-256 of all. */
    public static final Rpc<SnapshotRequest, SnapshotResponse> SNAPSHOT =
            new Rpc<>("/v3/maintenance/snapshot", SnapshotResponse.getDefaultInstance(), q -> true, true);
    /** For {@link Streams#open}: every leader of an election, and every value that it proclaims. */
    public static final Rpc<LeaderRequest, LeaderResponse> OBSERVE =
            new Rpc<>("/v3/election/observe", LeaderResponse.getDefaultInstance(), q -> true, true);

    /** For {@link Streams#open}. */
    public static final Rpc<WatchRequest, WatchResponse> WATCH = new Rpc<>("/v3/watch", WatchResponse.getDefaultInstance(), q -> true, true);

    /** By a member that does not lead: {@code LeaseRenew} in etcd's v3_server.go, {@code PromoteMember} in its server.go. Locks and campaigns take several steps. */
    private static final Set<String> SENT_ON = Set.of(LEASE_KEEP_ALIVE.path, MEMBER_PROMOTE.path, LOCK.path, CAMPAIGN.path);
    /** These never wait for a leader ({@code waitLeader} in v3_server.go), so only interceptor.go says "no leader" to them. */
    private static final Set<String> PROPOSED_AT_ONCE =
            Set.of(PUT.path, DELETE.path, TXN.path, COMPACT.path, LEASE_GRANT.path, LEASE_REVOKE.path);

    /**
     * What it means that this request had no answer. A request that changes nothing has certainly had no effect. A refusal of one
     * that a member sends on, to one leader after the other until one answers, says nothing of those asked before.
     */
    public Outcome<R> failed(Q request, Failure failure) {
        return failed(request, failure, false);
    }

    /** @param requiredLeader whether the call had the metadata that makes a member without a leader refuse it */
    Outcome<R> failed(Q request, Failure failure, boolean requiredLeader) {
        CallError error = ErrorTable.classify(failure);
        if (requiredLeader && PROPOSED_AT_ONCE.contains(path) && error.name().equals("no-leader")) {
            return Outcome.of(error.asDefinite());
        }
        if (error.name().equals("message-too-large") && error.detail().contains("(" + request.getSerializedSize() + " vs. ")) {
            return Outcome.of(error.asDefinite());
        }
        if (SENT_ON.contains(path) && failure instanceof Failure.Refusal) {
            return Outcome.of(error.asIndefinite());
        }
        return Outcome.of(readOnly.test(request) ? error.asDefinite() : error);
    }

    private static <Q extends Message, R extends Message> Rpc<Q, R> reading(String path, R answer) {
        return new Rpc<>(path, answer, q -> true, false);
    }

    private static <Q extends Message, R extends Message> Rpc<Q, R> writing(String path, R answer) {
        return new Rpc<>(path, answer, q -> false, false);
    }

    private static boolean readsOnly(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .allMatch(op -> op.getRequestCase() == RequestOp.RequestCase.REQUEST_RANGE);
    }
}
