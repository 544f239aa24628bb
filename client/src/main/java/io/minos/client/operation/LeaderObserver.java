package io.minos.client.operation;

import io.minos.checker.history.ElectionAction;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.LeaderRequest;
import io.minos.etcd.api.LeaderResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Performs one {@link ElectionAction.Observe}: it collects what the stream delivers in a short while. */
final class LeaderObserver implements Streams.Listener<LeaderResponse> {
    private static final long OPEN_MILLIS = 300;
    private static final int RESPONSES_MAX = 100;

    private final String name;
    private final Wording wording;
    private final List<ElectionAction.Observed> responses = new ArrayList<>();
    private final CompletableFuture<Outcome<Answer>> outcome = new CompletableFuture<>();

    private LeaderObserver(String name, Wording wording) {
        this.name = name;
        this.wording = wording;
    }

    static CompletableFuture<Outcome<Answer>> observe(String name, Endpoint endpoint, Wording wording) {
        Optional<Streams> streams = endpoint.streams();
        if (streams.isEmpty()) {
            return CompletableFuture.completedFuture(Outcome.of(new CallError("not-sent", true, "Observe needs gRPC")));
        }
        LeaderObserver observer = new LeaderObserver(name, wording);
        Streams.Sender<LeaderRequest> stream = streams.get().open(Rpc.OBSERVE, Streams.Options.DEFAULT, observer);
        stream.send(LeaderRequest.newBuilder().setName(EtcdStore.bytes(name)).build());
        stream.halfClose();
        stream.request(RESPONSES_MAX);
        CompletableFuture.delayedExecutor(OPEN_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(stream::close);
        return observer.outcome;
    }

    @Override
    public void onResponse(LeaderResponse response) {
        responses.add(new ElectionAction.Observed(
                response.getHeader().getRevision(), wording.seen(response.hasKv() ? response.getKv() : null)));
    }

    @Override
    public void onEnd(WatchEnd end) {
        outcome.complete(
                end instanceof WatchEnd.Broken broken && responses.isEmpty()
                        ? Outcome.of(new CallError(
                                broken.error().name(), true, broken.error().detail()))
                        : Outcome.ok(new Answer(new ElectionAction.Observe(name, responses))));
    }
}
