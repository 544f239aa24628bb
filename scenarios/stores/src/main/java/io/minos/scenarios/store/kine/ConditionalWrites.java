package io.minos.scenarios.store.kine;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.operation.Answer;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import io.minos.client.operation.SharedWatchStream;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.ResponseHeader;
import io.minos.etcd.api.TxnResponse;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client that writes as kube-apiserver does: it reads the key, and puts the value in a transaction that compares the
 * key's revision, again after each conflict. kine loses plain puts, which would hide whatever else is wrong.
 */
record ConditionalWrites(Endpoint endpoint, Store others, Duration timeout) implements Store {
    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        if (!(operation.asked() instanceof Action.Write write)) {
            return others.perform(operation);
        }
        try {
            return CompletableFuture.completedFuture(Outcome.ok(new Answer(write, write(write.key(), write.value()))));
        } catch (CallFailedException e) {
            return CompletableFuture.completedFuture(Outcome.of(e.error()));
        }
    }

    private Event.Facts write(String key, String value) {
        Deadline deadline = Deadline.after(timeout);
        while (!deadline.hasPassed()) {
            RangeResponse read =
                    endpoint.call(Rpc.RANGE, KubernetesRequests.get(key)).join().orElseThrow();
            TxnResponse written = endpoint.call(
                            Rpc.TXN,
                            read.getKvsCount() == 0
                                    ? KubernetesRequests.create(key, value, 0)
                                    : KubernetesRequests.update(
                                            key, read.getKvs(0).getModRevision(), value, 0))
                    .join()
                    .orElseThrow();
            if (written.getSucceeded()) {
                ResponseHeader header = written.getHeader();
                return new Event.Facts(
                        header.getRevision(), header.getRaftTerm(), Long.toHexString(header.getMemberId()));
            }
        }
        throw new CallFailedException(new CallError("conflict", true, ""));
    }

    @Override
    public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return others.watch(watch, spec, sink);
    }

    @Override
    public boolean supportsWatchOptions() {
        return others.supportsWatchOptions();
    }

    @Override
    public Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return others.openWatchStream(name, readPause);
    }

    @Override
    public boolean abort() {
        return others.abort();
    }

    @Override
    public void disconnect() {
        others.disconnect();
    }
}
