package io.minos.client.operation;

import com.google.protobuf.ByteString;
import io.minos.checker.history.LeaseAction;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.LeaseTimeToLiveRequest;
import io.minos.etcd.api.PutRequest;
import java.util.concurrent.CompletableFuture;

/** Leases in etcd's calls, and its answers in the history's words. */
final class LeaseCalls {
    private LeaseCalls() {}

    static CompletableFuture<Outcome<Answer>> perform(LeaseAction asked, EtcdStore store) {
        if (asked instanceof LeaseAction.Grant grant) {
            var request = LeaseGrantRequest.newBuilder().setID(grant.lease()).setTTL(grant.ttl()).build();
            return store.send(Rpc.LEASE_GRANT, request, answer -> new LeaseAction.Grant(answer.getID(), grant.ttl(), answer.getTTL()));
        } else if (asked instanceof LeaseAction.KeepAlive alive) {
            var request = LeaseKeepAliveRequest.newBuilder().setID(alive.lease()).build();
            return store.send(Rpc.LEASE_KEEP_ALIVE, request, answer -> new LeaseAction.KeepAlive(alive.lease(), Math.max(0, answer.getTTL())));
        } else if (asked instanceof LeaseAction.TimeToLive query) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(query.lease()).setKeys(query.withKeys()).build();
            return store.send(Rpc.LEASE_TIME_TO_LIVE, request,
                    answer -> new LeaseAction.TimeToLive(answer.getID(), query.withKeys(), answer.getTTL(), answer.getGrantedTTL(),
                            answer.getKeysList().stream().map(ByteString::toStringUtf8).sorted().toList()));
        } else if (asked instanceof LeaseAction.Put put) {
            var request = PutRequest.newBuilder().setKey(EtcdStore.bytes(put.key())).setValue(EtcdStore.bytes(put.value())).setLease(put.lease()).build();
            return store.send(Rpc.PUT, request, answer -> asked);
        }
        var request = LeaseRevokeRequest.newBuilder().setID(((LeaseAction.Revoke) asked).lease()).build();
        return store.send(Rpc.LEASE_REVOKE, request, answer -> asked);
    }
}
