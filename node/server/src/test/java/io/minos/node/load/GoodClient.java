package io.minos.node.load;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.minos.etcd.api.AuthGrpc;
import io.minos.etcd.api.KVGrpc;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.TxnRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** A client that sends one small request at a time, and expects a response to each. */
final class GoodClient implements AutoCloseable {
    /** The range of what {@link #storeBulk} writes, which takes about 6 MB. */
    static final RangeRequest BULK =
            RangeRequest.newBuilder().setKey(bytes("b")).setRangeEnd(bytes("c")).build();

    static final int BULK_REVISIONS = 200;

    private final ManagedChannel channel;

    GoodClient(int port) {
        channel = ChildNode.connectThrough(port);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    AuthGrpc.AuthBlockingStub auth() {
        return AuthGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    void storeBulk() {
        for (int revision = 0; revision < BULK_REVISIONS; revision++) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int key = 0; key < 100; key++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(bytes("b" + revision + "/" + key))
                        .setValue(bytes("v".repeat(256)));
            }
            kv().txn(txn.build());
        }
    }

    /** Alternates puts and small ranges, with a millisecond between them, and returns their sorted nanoseconds. */
    long[] latencies(Duration time) throws InterruptedException {
        LongStream.Builder nanos = LongStream.builder();
        long endNanos = System.nanoTime() + time.toNanos();
        for (boolean writes = true; System.nanoTime() < endNanos; writes = !writes) {
            long startNanos = System.nanoTime();
            if (writes) {
                kv().put(PutRequest.newBuilder()
                        .setKey(bytes("good"))
                        .setValue(bytes("v"))
                        .build());
            } else {
                kv().range(RangeRequest.newBuilder()
                        .setKey(bytes("g"))
                        .setRangeEnd(bytes("h"))
                        .build());
            }
            nanos.add(System.nanoTime() - startNanos);
            TimeUnit.MILLISECONDS.sleep(1);
        }
        return nanos.build().sorted().toArray();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
