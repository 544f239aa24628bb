package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.client.operation.EtcdStore;
import io.minos.etcd.api.Compare;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/** Draws one request of etcd's KV service, with any combination of its fields. Some of them etcd must refuse. */
public final class RequestDraw {
    /** No other workload has keys that sort after these, so only in this space a range may be open-ended. */
    public static final String LAST_SPACE = "~/";

    private static final int DEPTH_MAX = 3;
    /** The default of etcd's {@code --max-txn-ops}. */
    private static final int TXN_OPERATIONS_MAX = 128;

    private final String space;
    private final Operands draw;

    /**
     * @param space the prefix of all keys
     * @param keys how many different keys there are
     * @param serial a number that no other request of the key space has, which makes values unique
     */
    public RequestDraw(String space, int keys, Observations seen, long serial, RandomGenerator random) {
        this.space = space;
        draw = new Operands(space, keys, seen, serial, random);
    }

    /** Returns a range, a put, a delete or a transaction, but none that is known to damage a version of etcd. */
    public Message any() {
        return any(false, false);
    }

    /**
     * Returns a range, a put, a delete or a transaction.
     *
     * @param revisionsInWrites whether a transaction that writes may also read at a revision
     * @param putAndDelete whether a transaction may put and delete one key in a way that etcd fails to refuse
     */
    Message any(boolean revisionsInWrites, boolean putAndDelete) {
        Message request = anyAtAll();
        while (request instanceof TxnRequest txn
                && (!revisionsInWrites && Hazards.readsRevisionInWrite(txn)
                        || !putAndDelete && Hazards.putsAndDeletesUnnoticed(txn))) {
            request = txn(1);
        }
        return request;
    }

    private Message anyAtAll() {
        int kind = draw.below(100);
        if (kind < 28) {
            return range();
        } else if (kind < 54) {
            return put();
        }
        return kind < 60 ? delete() : kind < 99 ? txn(1) : longTxn();
    }

    /** Returns a read of every key of a space. */
    public static RangeRequest everything(String space) {
        ByteString start = Operands.bytes(space);
        return RangeRequest.newBuilder()
                .setKey(start)
                .setRangeEnd(EtcdStore.prefixEnd(start))
                .build();
    }

    /** Returns a read of every key of the space. */
    public RangeRequest everything() {
        return everything(space);
    }

    RangeRequest range() {
        RangeRequest.Builder range = draw.percent(35)
                ? everything().toBuilder()
                : RangeRequest.newBuilder().setKey(draw.key());
        if (range.getRangeEnd().isEmpty() && draw.percent(55)) {
            range.setRangeEnd(draw.end(range.getKey()));
        }
        if (draw.percent(30)) {
            range.setLimit(
                    draw.percent(80)
                            ? 1 + draw.below(5)
                            : draw.percent(60) ? draw.upTo(Long.MAX_VALUE) : draw.oneOf(List.of(-1L, Long.MAX_VALUE)));
        }
        if (draw.percent(30)) {
            range.setRevision(draw.revision());
        }
        if (draw.percent(35)) {
            range.setSortOrderValue(draw.below(3)).setSortTargetValue(draw.below(5));
        }
        if (draw.percent(20)) {
            range.setMinModRevision(bound(KeyValue::getModRevision)).setMaxModRevision(bound(KeyValue::getModRevision));
            range.setMinCreateRevision(bound(KeyValue::getCreateRevision));
            range.setMaxCreateRevision(bound(KeyValue::getCreateRevision));
        }
        return range.setKeysOnly(draw.percent(12))
                .setCountOnly(draw.percent(10))
                .setSerializable(draw.percent(15))
                .build();
    }

    private long bound(ToLongFunction<KeyValue> field) {
        return draw.percent(60)
                ? 0
                : draw.percent(70) ? draw.near(field.applyAsLong(draw.knownKey())) : draw.recentRevision();
    }

    PutRequest put() {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(draw.key())
                .setPrevKv(draw.percent(50))
                .setIgnoreValue(draw.percent(8))
                .setIgnoreLease(draw.percent(10));
        if (!put.getIgnoreValue() || draw.percent(5)) {
            put.setValue(draw.value());
        }
        if (draw.percent(put.getIgnoreLease() ? 5 : 25)) {
            put.setLease(draw.lease());
        }
        return put.build();
    }

    /** Returns a put whose value has this size. */
    PutRequest put(int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(draw.key())
                .setValue(draw.value(valueBytes))
                .build();
    }

    DeleteRangeRequest delete() {
        DeleteRangeRequest.Builder delete =
                DeleteRangeRequest.newBuilder().setKey(draw.key()).setPrevKv(draw.percent(50));
        return (draw.percent(35) ? delete.setRangeEnd(draw.end(delete.getKey())) : delete).build();
    }

    TxnRequest txn(int depth) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = draw.oneOf(List.of(0, 1, 1, 1, 2, 3)); i > 0; i--) {
            txn.addCompare(compare());
        }
        boolean readsOnly = draw.percent(10);
        for (int i = draw.oneOf(List.of(0, 1, 2, 2, 3, 3, 4)); i > 0; i--) {
            txn.addSuccess(operation(depth, readsOnly));
        }
        for (int i = draw.oneOf(List.of(0, 1, 2, 2, 3)); i > 0; i--) {
            txn.addFailure(operation(depth, readsOnly));
        }
        return txn.build();
    }

    /** Returns a transaction with as many operations as etcd accepts by default, with one more, or with fewer. */
    private TxnRequest longTxn() {
        TxnRequest.Builder txn =
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put()));
        RangeRequest count = everything().toBuilder().setCountOnly(true).build();
        long ranges = draw.percent(30) ? draw.upTo(TXN_OPERATIONS_MAX) : TXN_OPERATIONS_MAX - draw.below(2);
        for (long i = ranges; i > 0; i--) {
            txn.addSuccess(RequestOp.newBuilder().setRequestRange(count));
        }
        return txn.build();
    }

    private RequestOp operation(int depth, boolean readsOnly) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        int kind = draw.below(1000);
        if (readsOnly || kind < 420) {
            operation.setRequestRange(range());
        } else if (kind < 790) {
            operation.setRequestPut(put());
        } else if (kind < 890) {
            operation.setRequestDeleteRange(delete());
        } else if (kind < 998) {
            return depth < DEPTH_MAX ? operation.setRequestTxn(txn(depth + 1)).build() : operation(depth, true);
        }
        return operation.build();
    }

    Compare compare() {
        KeyValue known = draw.knownKey();
        Compare.Builder compare = Compare.newBuilder().setKey(known.getKey()).setResultValue(draw.below(4));
        if (draw.percent(20)) {
            compare.setRangeEnd(draw.end(known.getKey()));
        }
        int target = draw.below(5);
        // The schema lets the operand be that of another target.
        switch (Compare.CompareTarget.forNumber(draw.percent(3) ? draw.below(5) : target)) {
            case VERSION -> compare.setVersion(draw.near(known.getVersion()));
            case CREATE -> compare.setCreateRevision(draw.near(known.getCreateRevision()));
            case MOD -> compare.setModRevision(draw.near(known.getModRevision()));
            case LEASE -> compare.setLease(draw.percent(70) ? known.getLease() : draw.lease());
            default -> compare.setValue(known.getValue().size() < 1000 ? known.getValue() : draw.value());
        }
        return compare.setTargetValue(target).build();
    }

    /** Returns a lease that probably exists, or now and then one that probably does not. */
    public long lease() {
        return draw.lease();
    }
}
