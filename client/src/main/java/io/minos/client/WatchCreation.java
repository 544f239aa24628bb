package io.minos.client;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Opens a watch only to learn whether the member creates it, and then closes it. */
public final class WatchCreation implements WatchListener {
    /** The code of a refusal whose status is not known. */
    private static final int UNKNOWN = 2;

    private final CompletableFuture<Outcome<WatchResponse>> outcome = new CompletableFuture<>();
    private volatile @Nullable Failure refusal;
    /** What follows a refusal. */
    private volatile Runnable repeat = () -> fail(Objects.requireNonNull(refusal));

    private WatchCreation() {}

    /** With {@code repeats}, a refused request is sent again on its stream, which must answer that too. */
    public static CompletableFuture<Outcome<WatchResponse>> attempt(
            Endpoint endpoint, WatchCreateRequest request, boolean repeats) {
        WatchCreation creation = new WatchCreation();
        OpenWatch watch = endpoint.streams()
                .filter(any -> repeats)
                .map(streams -> creation.open(streams, request))
                .orElseGet(() -> endpoint.watch(request, creation));
        endpoint.whenOverdue(() -> creation.unanswered(Failure.Cause.TIMEOUT, "no response in time"));
        return creation.outcome.whenComplete((ended, failure) -> watch.close());
    }

    private OpenWatch open(Streams streams, WatchCreateRequest request) {
        WatchRequest create =
                WatchRequest.newBuilder().setCreateRequest(request).build();
        Streams.Sender<WatchRequest> stream =
                streams.open(Rpc.WATCH, Streams.Options.DEFAULT, Streams.Listener.of(this::onResponse, this::onEnd));
        repeat = () -> stream.send(create);
        stream.request(2);
        stream.send(create);
        return stream;
    }

    /** etcd gives the reason as Go prints a status: {@code rpc error: code = … desc = etcdserver: …}. */
    @Override
    public void onResponse(WatchResponse response) {
        Failure first = refusal;
        if (first != null) {
            fail(first);
        } else if (response.getCanceled()) {
            String reason = response.getCancelReason().replaceFirst("^rpc error: .*? desc = ", "");
            refusal = new Failure.Refusal(0, UNKNOWN, reason);
            repeat.run();
        } else {
            outcome.complete(Outcome.ok(response));
        }
    }

    @Override
    public void onEnd(WatchEnd end) {
        if (end instanceof WatchEnd.Broken broken) {
            outcome.complete(Outcome.of(broken.error().asDefinite()));
        } else {
            unanswered(Failure.Cause.BROKEN, "the stream ended without a response");
        }
    }

    private void unanswered(Failure.Cause cause, String detail) {
        if (refusal == null) {
            fail(new Failure.Broken(Failure.Stage.SENT, cause, detail));
        } else {
            outcome.complete(Outcome.of(new CallError(ServiceErrors.UNANSWERED_REPEAT, true, detail)));
        }
    }

    private void fail(Failure failure) {
        outcome.complete(Outcome.of(ErrorTable.classify(failure).asDefinite()));
    }
}
