package io.minos.client;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.LeaseRevokeResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;

/** Sends the simplest request of an RPC, and waits for its outcome. */
public final class EtcdCalls {
    private EtcdCalls() {}

    public static Outcome<RangeResponse> range(EtcdClient client, String key) {
        return client.await(
                Rpc.RANGE,
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    public static Outcome<LeaseRevokeResponse> leaseRevoke(EtcdClient client, long leaseId) {
        return client.await(
                Rpc.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(leaseId).build());
    }

    public static Outcome<LeaseKeepAliveResponse> leaseKeepAlive(EtcdClient client, long leaseId) {
        return client.await(
                Rpc.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(leaseId).build());
    }
}
