package io.minos.scenarios.cluster.program;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.rule.response.Responses;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One client, at one node. The caller's thread waits for the answer. */
final class AdapterStore implements Store {
    private static final String NO_ADAPTER = "no-adapter";

    private final Programs programs;
    private final Adapters adapters;
    private final Written written;
    private final NodePlace node;
    private final InetSocketAddress entrance;
    private final DirectAccess access;
    private final Duration timeout;
    /** Started before the first operation, whose time it would take; in a session, also held between operations. */
    private final AtomicReference<@Nullable Adapter> held = new AtomicReference<>();

    private volatile boolean keepsSession;
    private volatile @Nullable Adapter asking;

    AdapterStore(
            Programs programs,
            Adapters adapters,
            Written written,
            NodePlace node,
            InetSocketAddress entrance,
            DirectAccess access,
            Duration timeout) {
        this.programs = programs;
        this.adapters = adapters;
        this.written = written;
        this.node = node;
        this.entrance = entrance;
        this.access = access;
        this.timeout = timeout;
        try {
            held.set(adapters.take(node, entrance));
        } catch (IOException e) {
            // tried again by the first operation, which tells
        }
    }

    /** Whether it was the adapter that had nothing to say to the request, not even an error. */
    static boolean isSilence(CallError error) {
        return Set.of(NO_ADAPTER, Adapter.TIMEOUT, Adapter.ENDED, Responses.MALFORMED)
                .contains(error.name());
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        return CompletableFuture.completedFuture(access.during(() -> asked(operation)));
    }

    @Override
    public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
        var watch = new AdapterWatch(name, written, sink);
        Daemons.start("watch-" + name, () -> sink.end(follow(watch, spec.prefix())));
        return watch;
    }

    @Override
    public void keepSession() {
        keepsSession = true;
    }

    @Override
    public boolean lostSession() {
        Adapter adapter = held.get();
        return keepsSession && adapter != null && !adapter.isUsable();
    }

    @Override
    public synchronized boolean abort() {
        Adapter adapter = asking;
        if (adapter != null) {
            adapter.kill();
        }
        return adapter != null;
    }

    @Override
    public void disconnect() {
        keepsSession = false;
        Adapter adapter = held.getAndSet(null);
        if (adapter != null) {
            adapters.giveBack(entrance, adapter);
        }
    }

    private WatchEnd follow(AdapterWatch watch, String prefix) {
        try {
            Adapter adapter = take();
            try {
                return watch.follow(adapter, prefix, timeout);
            } finally {
                adapters.end(adapter);
            }
        } catch (IOException | HarnessFailure e) {
            return new WatchEnd.Broken(new CallError(NO_ADAPTER, true, String.valueOf(e.getMessage())));
        }
    }

    private Adapter take() throws IOException {
        Adapter begun = held.getAndSet(null);
        return begun == null ? adapters.take(node, entrance) : begun;
    }

    private Outcome<Answer> asked(Operation operation) {
        Adapter adapter;
        try {
            adapter = take();
        } catch (IOException e) {
            return Outcome.of(new CallError(NO_ADAPTER, true, e.getMessage()));
        }
        try {
            asking = adapter;
            // A final read has a message for each key, and there may be thousands.
            Conversation conversation = operation instanceof Operation.FinalRead
                    ? body -> adapter.ask(body, timeout)
                    : Conversation.with(adapter, System.nanoTime() + timeout.toNanos());
            return Outcome.ok(new Answer(new Requests(conversation, programs.speaks(), written).told(operation)));
        } catch (Unanswered e) {
            CallError error = e.error();
            return Outcome.of(operation.readOnly() ? new CallError(error.name(), true, error.detail()) : error);
        } finally {
            synchronized (this) {
                asking = null; // From now on it may serve another client, so no abort must reach it.
            }
            if (!keepsSession || !held.compareAndSet(null, adapter)) {
                adapters.giveBack(entrance, adapter);
            } else if (!adapter.isUsable()) {
                adapters.end(adapter);
            }
        }
    }
}
