package io.minos.client.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.DeleteRangeResponse;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.LeaseRevokeResponse;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends an {@link ApiCall} as it is, and records the whole response. */
final class ApiCalls {
    private ApiCalls() {}

    static CompletableFuture<Outcome<Answer>> perform(ApiCall call, EtcdStore.Calls calls) {
        JsonNode json = call.request();
        return switch (call.rpc()) {
            case "Range" -> calls.send(Rpc.RANGE, ApiJson.merge(json, RangeRequest.newBuilder()).build(),
                    RangeResponse::getHeader, answering(call));
            case "Put" -> calls.send(Rpc.PUT, ApiJson.merge(json, PutRequest.newBuilder()).build(),
                    PutResponse::getHeader, answering(call));
            case "DeleteRange" -> calls.send(Rpc.DELETE, ApiJson.merge(json, DeleteRangeRequest.newBuilder()).build(),
                    DeleteRangeResponse::getHeader, answering(call));
            case "Txn" -> calls.send(Rpc.TXN, ApiJson.merge(json, TxnRequest.newBuilder()).build(),
                    TxnResponse::getHeader, answering(call));
            case "LeaseGrant" -> calls.send(Rpc.LEASE_GRANT, ApiJson.merge(json, LeaseGrantRequest.newBuilder()).build(),
                    LeaseGrantResponse::getHeader, answering(call));
            case "LeaseRevoke" -> calls.send(Rpc.LEASE_REVOKE, ApiJson.merge(json, LeaseRevokeRequest.newBuilder()).build(),
                    LeaseRevokeResponse::getHeader, answering(call));
            default -> throw EtcdStore.unknown(call);
        };
    }

    private static <R extends Message> Function<R, Action> answering(ApiCall call) {
        return response -> call.answered(ApiJson.response(response));
    }
}
