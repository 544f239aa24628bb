package io.minos.client.operation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.ArgumentDraw;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Event;
import io.minos.checker.history.Event.Type;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WorkloadAction;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes every attempt into the history exactly once: its invocation before anything is sent, its completion after the answer
 * has arrived and before the caller learns of it. Both are needed: an operation's interval in the history must contain the
 * real one, or the judge would call a correct store wrong.
 */
public final class RecordedStore {
    /** Bounds an operation of a workload that retries without end. */
    private static final int REQUESTS_MAX = 256;

    private final Recorder recorder;
    private final Store store;
    private final String node;

    /** @param node the member the store is an endpoint of, as the history names it */
    public RecordedStore(Recorder recorder, Store store, String node) {
        this.recorder = recorder;
        this.store = store;
        this.node = node;
    }

    /** As {@link Store#mayBlock}. */
    public boolean mayBlock() {
        return store.mayBlock();
    }

    /** As {@link Store#keepSession}. */
    public void keepSession() {
        store.keepSession();
    }

    /** As {@link Store#lostSession}. */
    public boolean lostSession() {
        return store.lostSession();
    }

    /** As {@link Store#disconnect}. */
    public void disconnect() {
        store.disconnect();
    }

    /** The caller must not use {@code process} again once an outcome was {@code Info}. */
    public CompletableFuture<Outcome<Answer>> perform(String process, Operation operation) {
        return perform(process, operation,
                request -> recorder.record(process, node, Type.INVOKE, request.f(), request.asked(), null, null));
    }

    /** Performs one attempt of a request that has a planned arrival; see {@link Recorder#recordAttempt}. */
    public CompletableFuture<Outcome<Answer>> perform(String process, Operation operation, long arrivedNanos,
            int attempt) {
        return perform(process, operation,
                request -> recorder.recordAttempt(process, node, request.f(), request.asked(), arrivedNanos, attempt));
    }

    private CompletableFuture<Outcome<Answer>> perform(String process, Operation operation,
            Consumer<Operation> recordInvocation) {
        if (operation.asked() instanceof CustomAction custom && custom.request() instanceof ArgumentDraw) {
            return drawAndPerform(process, custom, recordInvocation);
        }
        recordInvocation.accept(operation);
        CompletableFuture<Outcome<Answer>> sent = operation.asked() instanceof WorkloadAction own
                ? proceed(process + "-requests", own, List.of()) : store.perform(operation);
        return sent.thenApply(outcome -> {
            complete(process, operation, outcome);
            return outcome;
        });
    }

    /** The invocation must have its arguments, so the client is asked for them first. */
    private CompletableFuture<Outcome<Answer>> drawAndPerform(String process, CustomAction undrawn,
            Consumer<Operation> recordInvocation) {
        var draw = new CustomAction(undrawn.workload(), ArgumentDraw.REQUEST, undrawn.key(), true, undrawn.request(),
                null);
        return store.perform(Operation.request(draw)).thenCompose(drawn -> {
            if (drawn instanceof Outcome.Ok<Answer> ok && ok.value().told() instanceof CustomAction arguments) {
                return perform(process, Operation.request(undrawn.withRequest(CustomJson.of(arguments.result()))),
                        recordInvocation);
            }
            Outcome<Answer> failed =
                    Outcome.of(new CallError(ArgumentDraw.FAILED, true, drawn.problem().orElseThrow().toString()));
            recordInvocation.accept(Operation.request(undrawn));
            complete(process, Operation.request(undrawn), failed);
            return CompletableFuture.completedFuture(failed);
        });
    }

    /**
     * Sends the remaining requests of a workload's own operation. They have a process of their own, because a process
     * has one operation at a time.
     */
    private CompletableFuture<Outcome<Answer>> proceed(String process, WorkloadAction operation, List<Action> responses) {
        Action next = operation.proceed(responses);
        if (next instanceof WorkloadAction) {
            return CompletableFuture.completedFuture(Outcome.ok(new Answer(next)));
        } else if (responses.size() == REQUESTS_MAX) {
            throw new IllegalStateException(operation.f() + " has not ended after " + REQUESTS_MAX + " requests");
        }
        return perform(process, Operation.request(next)).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Ok<Answer> ok) {
                return proceed(process, operation, Stream.concat(responses.stream(), Stream.of(ok.value().told())).toList());
            }
            // After a request that has changed something, the operation as a whole has not failed.
            CallError error = outcome.problem().orElseThrow();
            boolean changed = responses.stream()
                    .anyMatch(done -> done.effects().isOfKeys() ? done.effects().mayChange() : !done.readOnly());
            return CompletableFuture.completedFuture(changed || outcome instanceof Outcome.Info
                    ? new Outcome.Info<>(new CallError(error.name(), false, error.detail())) : outcome);
        });
    }

    /**
     * Records the request as an invocation, each response as it arrives, and the end. {@code sink} is told of each after it
     * was recorded.
     *
     * @param process the watch's own, never used before
     * @param watch the id of this stream in the history, unique in the run
     */
    public WatchedStream watch(String process, String watch, WatchSpec spec, WatchSink sink) {
        return store.watch(watch, spec, invoked(process, WatchRequests.action(watch, spec, "", Duration.ZERO), sink));
    }

    /** Records one more watch on a stream that this store has opened. Closing the result cancels that watch alone. */
    public WatchedStream watch(String process, String watch, WatchSpec spec, SharedWatchStream stream, WatchSink sink) {
        return stream.watch(watch, spec, invoked(process, WatchRequests.action(watch, spec, stream.name(), stream.readPause()), sink));
    }

    /** Records a progress request and sends it. It is a note, since no response says which request it answers. */
    public void requestProgress(SharedWatchStream stream) {
        recorder.record(Event.RUNNER, null, Type.INFO, F.WATCH_PROGRESS_REQUEST,
                JsonNodeFactory.instance.objectNode().put("stream", stream.name()), null, null);
        stream.requestProgress();
    }

    /** Records the invocation, and returns the sink that records the rest. */
    private WatchSink invoked(String process, Action.Watch asked, WatchSink sink) {
        recorder.record(process, node, Type.INVOKE, F.WATCH, asked, null, null);
        return new WatchSink() {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                recorder.record(process, node, Type.INFO, F.WATCH_RESPONSE, response, null, facts);
                sink.response(response, facts);
            }

            @Override
            public void end(WatchEnd end) {
                CallError error = end instanceof WatchEnd.Broken broken ? broken.error() : null;
                Type type = end instanceof WatchEnd.Closed ? Type.OK : Type.INFO;
                recorder.record(process, node, type, F.WATCH, asked, name(type, error), null);
                sink.end(end);
            }
        };
    }

    private void complete(String process, Operation operation, Outcome<Answer> outcome) {
        if (outcome instanceof Outcome.Ok<Answer> ok) {
            String answeredBy = Objects.requireNonNullElse(ok.value().answeredBy(), node);
            recorder.record(process, answeredBy, Type.OK, operation.f(), ok.value().told(), null, ok.value().factsIfAny());
        } else {
            Type type = outcome instanceof Outcome.Fail<Answer> ? Type.FAIL : Type.INFO;
            CallError error = outcome.problem().orElseThrow();
            recorder.recordError(process, node, type, operation.f(), operation.asked(), error.name(),
                    Objects.requireNonNullElse(error.detail(), ""));
        }
    }

    private static @Nullable String name(Type type, @Nullable CallError error) {
        if (error != null) {
            return error.name();
        }
        return type == Type.OK ? null : "stream-ended";
    }
}
