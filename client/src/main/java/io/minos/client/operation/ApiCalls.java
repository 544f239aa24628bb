package io.minos.client.operation;

import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.TxnRequest;
import java.util.concurrent.CompletableFuture;

/** Sends an {@link ApiCall} as it is, and records the whole response. */
final class ApiCalls {
    private ApiCalls() {}

    static CompletableFuture<Outcome<Answer>> perform(ApiCall call, EtcdStore store) {
        return switch (call.rpc()) {
            case "Range" -> send(store, Rpc.RANGE, RangeRequest.getDefaultInstance(), call);
            case "Put" -> send(store, Rpc.PUT, PutRequest.getDefaultInstance(), call);
            case "DeleteRange" -> send(store, Rpc.DELETE, DeleteRangeRequest.getDefaultInstance(), call);
            case "Txn" -> send(store, Rpc.TXN, TxnRequest.getDefaultInstance(), call);
            case "LeaseGrant" -> send(store, Rpc.LEASE_GRANT, LeaseGrantRequest.getDefaultInstance(), call);
            case "LeaseRevoke" -> send(store, Rpc.LEASE_REVOKE, LeaseRevokeRequest.getDefaultInstance(), call);
            default -> throw EtcdStore.unknown(call);
        };
    }

    @SuppressWarnings("unchecked") // The builder of a message builds that type of message.
    private static <Q extends Message> CompletableFuture<Outcome<Answer>> send(
            EtcdStore store, Rpc<Q, ?> rpc, Q empty, ApiCall call) {
        Q request = (Q) ApiJson.merge(call.request(), empty.toBuilder()).build();
        return store.send(rpc, request, response -> call.answered(ApiJson.response(response)));
    }
}
