package io.minos.client.operation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.workload.shape.RawBytes;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchListener;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.Compare;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.ResponseHeader;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says the workloads' operations in etcd's calls, and its answers in the history's words. */
public final class EtcdStore implements Store {
    private final Endpoint endpoint;
    private final Wording wording;
    /** Null unless it was made by {@link #exercisingStreams}. */
    private final @Nullable BooleanSupplier streamsRange;

    public EtcdStore(Endpoint endpoint) {
        this(endpoint, Wording.uncached());
    }

    /** @param wording may be shared with other stores of the same cluster, most of whose answers show the same */
    public EtcdStore(Endpoint endpoint, Wording wording) {
        this(endpoint, wording, null);
    }

    private EtcdStore(Endpoint endpoint, Wording wording, @Nullable BooleanSupplier streamsRange) {
        this.endpoint = endpoint;
        this.wording = wording;
        this.streamsRange = streamsRange;
    }

    /**
     * Returns a store that repeats a denied watch on its stream, and reads some ranges by {@code RangeStream}.
     *
     * @param decision is asked for each range that can be read that way
     */
    public EtcdStore exercisingStreams(BooleanSupplier decision) {
        return new EtcdStore(endpoint, wording, decision);
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Action asked = operation.asked();
        if (asked instanceof Action.Read read) {
            return range(single(read.key()).setSerializable(read.serializable()),
                    answer -> new Action.Read(read.key(), read.serializable(), wording.first(answer.getKvsList())));
        } else if (asked instanceof Action.Write write) {
            return put(write, operation.f().equals(F.WRITE));
        } else if (asked instanceof Action.Delete delete) {
            return delete(delete.key());
        } else if (asked instanceof Action.Cas cas) {
            return send(Rpc.TXN, compareAndSet(cas), answer -> wording.cas(cas, answer));
        } else if (asked instanceof Action.Txn txn) {
            return send(Rpc.TXN, inOrder(txn), answer -> wording.txn(txn, answer));
        } else if (asked instanceof Action.Range range) {
            return range(prefixed(range.prefix()).setSerializable(range.serializable()), answer -> wording.range(range, answer));
        } else if (asked instanceof Action.ReadAt read) {
            return range(single(read.key()).setSerializable(read.serializable()).setRevision(read.revision()),
                    answer -> new Action.ReadAt(read.key(), read.revision(), read.serializable(), wording.first(answer.getKvsList())));
        } else if (asked instanceof Action.Compact compact) {
            return send(Rpc.COMPACT, CompactionRequest.newBuilder().setRevision(compact.revision()).setPhysical(compact.physical()).build(),
                    answer -> asked);
        } else if (asked instanceof ApiCall call) {
            return ApiCalls.perform(call,
                    call.as() == null ? this : new EtcdStore(endpoint.as(call.as()), wording, streamsRange));
        } else if (asked instanceof AuthCall call) {
            return AuthCalls.perform(call, call.as() == null ? endpoint : endpoint.as(call.as()), streamsRange != null);
        } else if (asked instanceof ElectionAction.Observe observe) {
            return LeaderObserver.observe(observe.name(), endpoint, wording);
        } else if (asked instanceof ElectionAction call) {
            return ElectionCalls.perform(call, this, wording);
        } else if (asked instanceof LeaseAction lease) {
            return LeaseCalls.perform(lease, this);
        } else if (asked instanceof LockAction lock) {
            return LockCalls.perform(lock, this, wording);
        } else if (asked instanceof Action.Administration) {
            return new Administrator(this).perform(operation);
        }
        throw unknown(asked);
    }

    @Override
    public boolean mayBlock() {
        return endpoint.mayBlock();
    }

    @Override
    public boolean abort() {
        // A connection to the JSON gateway cannot be closed by itself.
        endpoint.streams().ifPresent(grpc -> endpoint.close());
        return endpoint.streams().isPresent();
    }

    @Override
    public void disconnect() {
        endpoint.close();
    }

    static IllegalArgumentException unknown(Action asked) {
        return new IllegalArgumentException("No call of etcd is known for this operation: " + asked.says());
    }

    @Override
    public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return endpoint.watch(WatchRequests.create(spec), spec.asksProgress(), WatchListener.of(
                response -> sink.response(wording.message(watch, response, spec.options().binary()),
                        Wording.facts(response.getHeader())),
                sink::end))::close;
    }

    @Override
    public boolean supportsWatchOptions() {
        return true;
    }

    @Override
    public Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return endpoint.streams().map(streams -> new SharedWatchStream(streams, name, readPause, wording));
    }

    private CompletableFuture<Outcome<Answer>> range(RangeRequest.Builder request, Function<RangeResponse, Action> told) {
        return send(Rpc.RANGE, request.build(), told);
    }

    private CompletableFuture<Outcome<Answer>> put(Action.Write write, boolean prevKv) {
        var request = PutRequest.newBuilder().setKey(bytes(write.key())).setValue(bytes(write.value())).setPrevKv(prevKv).build();
        return send(Rpc.PUT, request,
                answer -> prevKv ? new Action.Write(write.key(), write.value(), wording.seen(answer.hasPrevKv() ? answer.getPrevKv() : null)) : write);
    }

    private CompletableFuture<Outcome<Answer>> delete(String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(bytes(key)).setPrevKv(true).build();
        return send(Rpc.DELETE, request, answer -> new Action.Delete(key, answer.getDeleted(), wording.first(answer.getPrevKvsList())));
    }

    /** Sends one request; its answer is told by the last argument. */
    <Q extends Message, R extends Message> CompletableFuture<Outcome<Answer>> send(
            Rpc<Q, R> rpc, Q request, Function<R, Action> told) {
        return call(rpc, request).thenApply(outcome -> {
            try {
                return outcome.map(answer -> new Answer(told.apply(answer), Wording.facts(header(answer))));
            } catch (IndexOutOfBoundsException missingPart) {
                return Outcome.of(new CallError(Responses.MALFORMED, false,
                        "answered with fewer results than the request demands"));
            }
        });
    }

    @SuppressWarnings("unchecked") // R is the range's response if Q is its request.
    private <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        if (request instanceof RangeRequest range && StreamedRanges.canSend(range) && streamsRange != null
                && streamsRange.getAsBoolean() && endpoint.streams().isPresent()) {
            return (CompletableFuture<Outcome<R>>) (CompletableFuture<?>) StreamedRanges.send(endpoint, range);
        }
        return endpoint.call(rpc, request);
    }

    /** Every response of etcd has this field. Reflection is too slow for the frequent ones. */
    private static ResponseHeader header(Message response) {
        if (response instanceof RangeResponse range) {
            return range.getHeader();
        } else if (response instanceof PutResponse put) {
            return put.getHeader();
        } else if (response instanceof TxnResponse txn) {
            return txn.getHeader();
        }
        return (ResponseHeader) response.getField(response.getDescriptorForType().findFieldByName("header"));
    }

    private static TxnRequest compareAndSet(Action.Cas cas) {
        return TxnRequest.newBuilder()
                .addCompare(holds(cas.key(), cas.expect()))
                .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes(cas.key())).setValue(bytes(cas.value()))))
                .addFailure(RequestOp.newBuilder().setRequestRange(single(cas.key())))
                .build();
    }

    /** An absent key has version 0; a comparison of values is false for it, whatever the value. */
    private static Compare holds(String key, @Nullable String expect) {
        var compare = Compare.newBuilder().setKey(bytes(key)).setResult(Compare.CompareResult.EQUAL);
        return expect == null
                ? compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0).build()
                : compare.setTarget(Compare.CompareTarget.VALUE).setValue(bytes(expect)).build();
    }

    /** Guards compare mod revisions, as in Jepsen's etcd tests. A missing key has mod revision 0. */
    private static TxnRequest inOrder(Action.Txn txn) {
        var request = TxnRequest.newBuilder();
        txn.micros().forEach(micro -> request.addSuccess(part(micro)));
        for (Action.Guard guard : txn.guards()) {
            request.addCompareBuilder().setKey(bytes(guard.key())).setResult(Compare.CompareResult.EQUAL)
                    .setTarget(Compare.CompareTarget.MOD).setModRevision(guard.mod());
        }
        if (!txn.guards().isEmpty()) {
            txn.branch(false).forEach(micro -> request.addFailure(part(micro)));
        }
        return request.build();
    }

    private static RequestOp.Builder part(Action.Micro micro) {
        var part = RequestOp.newBuilder();
        if (micro instanceof Action.Micro.Write write) {
            return part.setRequestPut(PutRequest.newBuilder().setKey(bytes(write.key())).setValue(bytes(write.value())));
        } else if (micro instanceof Action.Micro.Delete) {
            return part.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(micro.key())));
        }
        return part.setRequestRange(single(micro.key()));
    }

    private static RangeRequest.Builder single(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key));
    }

    private static RangeRequest.Builder prefixed(String prefix) {
        return RangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(prefixEnd(bytes(prefix)));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFrom(RawBytes.of(text));
    }

    /** The first key after all those with the prefix: its last byte below 0xff plus one. All of 0xff: to the end, which is a zero byte. */
    public static ByteString prefixEnd(ByteString prefix) {
        for (int i = prefix.size() - 1; i >= 0; i--) {
            int b = prefix.byteAt(i) & 0xff;
            if (b < 0xff) {
                return prefix.substring(0, i).concat(ByteString.copyFrom(new byte[] {(byte) (b + 1)}));
            }
        }
        return ByteString.copyFrom(new byte[] {0});
    }
}
