package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.checker.workload.shape.ArgumentMap;
import io.minos.checker.workload.shape.ValueEncoding;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Sends values in their forms for the wire, and returns them as the history has them. */
public record EncodedStore(Store store, ValueEncoding encoding) implements ForwardingStore {
    /** Returns the operation with other arguments, under the same name. */
    public static Operation with(Operation operation, Action request) {
        if (request.equals(operation.asked())) return operation;
        return operation instanceof Operation.Add && request instanceof Action.Write add
                ? new Operation.Add(add.key(), add.value())
                : Operation.request(request);
    }

    /** Returns the outcome with its response changed, if it has one. */
    public static Outcome<Answer> with(Outcome<Answer> outcome, UnaryOperator<Action> change) {
        return outcome instanceof Outcome.Ok<Answer> ok
                ? Outcome.ok(new Answer(
                        change.apply(ok.value().told()),
                        ok.value().facts(),
                        ok.value().answeredBy()))
                : outcome;
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        return store.perform(
                        with(operation, ArgumentMap.ofValues(encoding::encode).apply(operation.asked())))
                .thenApply(outcome -> with(outcome, ArgumentMap.ofValues(encoding::decode)::apply));
    }

    @Override
    public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return store.watch(watch, spec, decoding(sink));
    }

    @Override
    public Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return store.openWatchStream(name, readPause).map(stream -> stream.through(this::decoding));
    }

    private WatchSink decoding(WatchSink sink) {
        return new WatchSink() {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                sink.response(ArgumentMap.ofValues(encoding::decode).apply(response), facts);
            }

            @Override
            public void end(WatchEnd end) {
                sink.end(end);
            }
        };
    }
}
