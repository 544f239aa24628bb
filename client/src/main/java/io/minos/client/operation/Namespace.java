package io.minos.client.operation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.client.Endpoint;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchListener;
import io.minos.etcd.api.Compare;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.DeleteRangeResponse;
import io.minos.etcd.api.Event;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.ResponseOp;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A guest's part of a cluster that others use too. Through {@link #of} the guest names keys and leases as if the cluster were its own, and is answered so.
 * On the wire every key begins with the prefix, and hangs on a lease: what the guest puts without one hangs on lease 0, which it has to grant first. When
 * that ends, nothing of the guest's is left, and nothing more of what it has sent can be written. Requests that are about more than keys and leases are refused.
 */
public final class Namespace {
    private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

    private final ByteString prefix;
    private final long lease;

    /**
     * @param prefix that only the guest's keys have
     * @param lease the id of the guest's lease 0, and the first of as many as it grants: nobody else's
     */
    public Namespace(String prefix, long lease) {
        this.prefix = ByteString.copyFromUtf8(prefix);
        this.lease = lease;
    }

    /** The same endpoint, for the guest. */
    public Endpoint of(Endpoint cluster) {
        return new Endpoint() {
            @Override
            public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
                return cluster.call(rpc, changed(request, Namespace.this::sent))
                        .thenApply(outcome -> outcome.map(answer -> changed(answer, Namespace.this::told)));
            }

            @Override
            public void close() {
                cluster.close();
            }

            @Override
            public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
                return watch(request, false, listener);
            }

            @Override
            public OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
                return cluster.watch(
                        request.toBuilder()
                                .setKey(outside(request.getKey()))
                                .setRangeEnd(end(request.getRangeEnd()))
                                .build(),
                        asksProgress,
                        WatchListener.of(response -> listener.onResponse(events(response)), listener::onEnd));
            }
        };
    }

    @SuppressWarnings("unchecked") // other fields do not make it another kind of message
    private static <M extends Message> M changed(M message, UnaryOperator<Message> change) {
        return (M) change.apply(message);
    }

    private Message sent(Message request) {
        if (request instanceof RangeRequest range) {
            return range.toBuilder()
                    .setKey(outside(range.getKey()))
                    .setRangeEnd(end(range.getRangeEnd()))
                    .build();
        } else if (request instanceof PutRequest put) {
            return put.toBuilder()
                    .setKey(outside(put.getKey()))
                    .setLease(lease + put.getLease())
                    .build();
        } else if (request instanceof DeleteRangeRequest delete) {
            return delete.toBuilder()
                    .setKey(outside(delete.getKey()))
                    .setRangeEnd(end(delete.getRangeEnd()))
                    .build();
        } else if (request instanceof TxnRequest txn) {
            return parts(txn);
        } else if (request instanceof LeaseGrantRequest grant) {
            return grant.toBuilder().setID(lease + grant.getID()).build();
        } else if (request instanceof LeaseKeepAliveRequest alive) {
            return alive.toBuilder().setID(lease + alive.getID()).build();
        } else if (request instanceof LeaseRevokeRequest revoke) {
            return revoke.toBuilder().setID(lease + revoke.getID()).build();
        } else if (request instanceof StatusRequest) {
            return request;
        }
        throw new IllegalArgumentException(
                "a guest does not send a " + request.getDescriptorForType().getName());
    }

    private TxnRequest parts(TxnRequest txn) {
        TxnRequest.Builder sent = txn.toBuilder();
        for (Compare.Builder compare : sent.getCompareBuilderList()) {
            compare.setKey(outside(compare.getKey())).setRangeEnd(end(compare.getRangeEnd()));
        }
        sent.getSuccessBuilderList().forEach(this::send);
        sent.getFailureBuilderList().forEach(this::send);
        return sent.build();
    }

    private void send(RequestOp.Builder op) {
        switch (op.getRequestCase()) {
            case REQUEST_RANGE -> op.setRequestRange(changed(op.getRequestRange(), this::sent));
            case REQUEST_PUT -> op.setRequestPut(changed(op.getRequestPut(), this::sent));
            case REQUEST_DELETE_RANGE -> op.setRequestDeleteRange(changed(op.getRequestDeleteRange(), this::sent));
            case REQUEST_TXN -> op.setRequestTxn(parts(op.getRequestTxn()));
            case REQUEST_NOT_SET ->
                throw new IllegalArgumentException("a transaction has a part that asks for nothing");
        }
    }

    private Message told(Message answer) {
        if (answer instanceof RangeResponse range) {
            RangeResponse.Builder told = range.toBuilder();
            told.getKvsBuilderList().forEach(this::tell);
            return told.build();
        } else if (answer instanceof PutResponse put && put.hasPrevKv()) {
            PutResponse.Builder told = put.toBuilder();
            tell(told.getPrevKvBuilder());
            return told.build();
        } else if (answer instanceof DeleteRangeResponse delete) {
            DeleteRangeResponse.Builder told = delete.toBuilder();
            told.getPrevKvsBuilderList().forEach(this::tell);
            return told.build();
        } else if (answer instanceof TxnResponse txn) {
            TxnResponse.Builder told = txn.toBuilder();
            told.getResponsesBuilderList().forEach(this::tell);
            return told.build();
        } else if (answer instanceof LeaseGrantResponse grant) {
            return grant.toBuilder().setID(grant.getID() - lease).build();
        } else if (answer instanceof LeaseKeepAliveResponse alive) {
            return alive.toBuilder().setID(alive.getID() - lease).build();
        }
        return answer;
    }

    private void tell(ResponseOp.Builder op) {
        switch (op.getResponseCase()) {
            case RESPONSE_RANGE -> op.setResponseRange(changed(op.getResponseRange(), this::told));
            case RESPONSE_PUT -> op.setResponsePut(changed(op.getResponsePut(), this::told));
            case RESPONSE_DELETE_RANGE -> op.setResponseDeleteRange(changed(op.getResponseDeleteRange(), this::told));
            case RESPONSE_TXN -> op.setResponseTxn(changed(op.getResponseTxn(), this::told));
            case RESPONSE_NOT_SET -> {} // for the caller to see
        }
    }

    private WatchResponse events(WatchResponse response) {
        WatchResponse.Builder told = response.toBuilder();
        for (Event.Builder event : told.getEventsBuilderList()) {
            tell(event.getKvBuilder());
            if (event.hasPrevKv()) {
                tell(event.getPrevKvBuilder());
            }
        }
        return told.build();
    }

    /** A key that is not the guest's is told as it is: a store that shows one is found out by it. */
    private void tell(KeyValue.Builder kv) {
        if (kv.getKey().startsWith(prefix)) {
            kv.setKey(kv.getKey().substring(prefix.size()));
        }
        if (kv.getLease() != 0) {
            kv.setLease(kv.getLease() - lease);
        }
    }

    private ByteString outside(ByteString key) {
        return prefix.concat(key);
    }

    /** Of a range; empty: it is one key. */
    private ByteString end(ByteString end) {
        if (end.isEmpty()) {
            return end;
        }
        return end.equals(TO_THE_END) ? EtcdStore.prefixEnd(prefix) : outside(end);
    }
}
