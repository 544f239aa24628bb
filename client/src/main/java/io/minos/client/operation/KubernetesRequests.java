package io.minos.client.operation;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.Compare;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;

/**
 * Builds the requests of kube-apiserver, field by field as etcd's {@code client/v3/kubernetes} and the package
 * {@code k8s.io/apiserver/pkg/storage/etcd3} do. kine recognises a transaction by this shape and refuses any other.
 */
public final class KubernetesRequests {
    /** The key on which the apiservers agree who compacts next. It is outside their prefix. */
    public static final String COMPACT_REV_KEY = "compact_rev_key";

    private KubernetesRequests() {}

    /** Reads one object. */
    public static RangeRequest get(String key) {
        return single(key).setLimit(1).build();
    }

    /**
     * Reads one page of a list.
     *
     * @param from the prefix, or the last key of the previous page followed by a zero byte
     * @param limit 0 for all objects
     * @param revision 0 for the newest
     */
    public static RangeRequest list(String prefix, String from, long limit, long revision) {
        return prefixed(prefix)
                .setKey(EtcdStore.bytes(from))
                .setLimit(limit)
                .setRevision(revision)
                .build();
    }

    /** Counts the objects of a resource. */
    public static RangeRequest count(String prefix) {
        return prefixed(prefix).setCountOnly(true).build();
    }

    /** Lists the keys of a resource, as the estimator of object sizes does. */
    public static RangeRequest keys(String prefix) {
        return prefixed(prefix).setKeysOnly(true).build();
    }

    /** Creates an object unless it exists. A lease of 0 is none. */
    public static TxnRequest create(String key, String value, long lease) {
        return ifUnchanged(key, 0).addSuccess(put(key, value, lease)).build();
    }

    /** Updates an object if it still has this mod revision, and otherwise reads it. */
    public static TxnRequest update(String key, long modRevision, String value, long lease) {
        return ifUnchanged(key, modRevision)
                .addSuccess(put(key, value, lease))
                .addFailure(read(key))
                .build();
    }

    /** Deletes an object if it still has this mod revision, and otherwise reads it. */
    public static TxnRequest delete(String key, long modRevision) {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(EtcdStore.bytes(key));
        return ifUnchanged(key, modRevision)
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
                .addFailure(read(key))
                .build();
    }

    /** Claims the next compaction, at this revision, if nobody has claimed one since the key had this version. */
    public static TxnRequest claimCompaction(long version, long revision) {
        return TxnRequest.newBuilder()
                .addCompare(equal(COMPACT_REV_KEY)
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setVersion(version))
                .addSuccess(put(COMPACT_REV_KEY, Long.toString(revision), 0))
                .addFailure(read(COMPACT_REV_KEY))
                .build();
    }

    private static TxnRequest.Builder ifUnchanged(String key, long modRevision) {
        return TxnRequest.newBuilder()
                .addCompare(equal(key).setTarget(Compare.CompareTarget.MOD).setModRevision(modRevision));
    }

    private static Compare.Builder equal(String key) {
        return Compare.newBuilder().setKey(EtcdStore.bytes(key)).setResult(Compare.CompareResult.EQUAL);
    }

    private static RequestOp.Builder put(String key, String value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(EtcdStore.bytes(key))
                        .setValue(EtcdStore.bytes(value))
                        .setLease(lease));
    }

    private static RequestOp.Builder read(String key) {
        return RequestOp.newBuilder().setRequestRange(single(key));
    }

    private static RangeRequest.Builder single(String key) {
        return RangeRequest.newBuilder().setKey(EtcdStore.bytes(key));
    }

    private static RangeRequest.Builder prefixed(String prefix) {
        ByteString start = EtcdStore.bytes(prefix);
        return RangeRequest.newBuilder().setKey(start).setRangeEnd(EtcdStore.prefixEnd(start));
    }
}
