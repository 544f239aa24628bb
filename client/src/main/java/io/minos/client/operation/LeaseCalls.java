package io.minos.client.operation;

import com.google.protobuf.ByteString;
import io.minos.checker.history.LeaseAction;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.LeaseRevokeResponse;
import io.minos.etcd.api.LeaseTimeToLiveRequest;
import io.minos.etcd.api.LeaseTimeToLiveResponse;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import java.util.concurrent.CompletableFuture;

/** Leases in etcd's calls, and its answers in the history's words. */
final class LeaseCalls {
    private LeaseCalls() {}

    static CompletableFuture<Outcome<Answer>> perform(LeaseAction asked, EtcdStore.Calls calls) {
        if (asked instanceof LeaseAction.Grant grant) {
            var request = LeaseGrantRequest.newBuilder().setID(grant.lease()).setTTL(grant.ttl()).build();
            return calls.send(Rpc.LEASE_GRANT, request, LeaseGrantResponse::getHeader, answer -> new LeaseAction.Grant(answer.getID(), grant.ttl(), answer.getTTL()));
        } else if (asked instanceof LeaseAction.KeepAlive alive) {
            var request = LeaseKeepAliveRequest.newBuilder().setID(alive.lease()).build();
            return calls.send(Rpc.LEASE_KEEP_ALIVE, request, LeaseKeepAliveResponse::getHeader, answer -> new LeaseAction.KeepAlive(alive.lease(), Math.max(0, answer.getTTL())));
        } else if (asked instanceof LeaseAction.TimeToLive query) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(query.lease()).setKeys(query.withKeys()).build();
            return calls.send(Rpc.LEASE_TIME_TO_LIVE, request, LeaseTimeToLiveResponse::getHeader,
                    answer -> new LeaseAction.TimeToLive(answer.getID(), query.withKeys(), answer.getTTL(), answer.getGrantedTTL(),
                            answer.getKeysList().stream().map(ByteString::toStringUtf8).sorted().toList()));
        } else if (asked instanceof LeaseAction.Put put) {
            var request = PutRequest.newBuilder().setKey(EtcdStore.bytes(put.key())).setValue(EtcdStore.bytes(put.value())).setLease(put.lease()).build();
            return calls.send(Rpc.PUT, request, PutResponse::getHeader, answer -> asked);
        }
        var request = LeaseRevokeRequest.newBuilder().setID(((LeaseAction.Revoke) asked).lease()).build();
        return calls.send(Rpc.LEASE_REVOKE, request, LeaseRevokeResponse::getHeader, answer -> asked);
    }
}
