package io.minos.client;

import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.concurrent.CompletableFuture;

/** Opens a watch only to learn whether the member creates it, and closes it at its first response. */
public final class WatchCreation implements WatchListener {
    /** The code of a refusal whose status is not known. */
    private static final int UNKNOWN = 2;

    private final CompletableFuture<Outcome<WatchResponse>> outcome = new CompletableFuture<>();

    private WatchCreation() {}

    /** Returns the first response, or the reason for which the member cancelled the watch as an error. */
    public static CompletableFuture<Outcome<WatchResponse>> attempt(Endpoint endpoint, WatchCreateRequest request) {
        WatchCreation creation = new WatchCreation();
        OpenWatch watch = endpoint.watch(request, creation);
        endpoint.whenOverdue(() -> creation.fail(new Failure.Broken(Failure.Stage.SENT, Failure.Cause.TIMEOUT, "no response in time")));
        return creation.outcome.whenComplete((ended, failure) -> watch.close());
    }

    /** etcd gives the reason as Go prints a status: {@code rpc error: code = … desc = etcdserver: …}. */
    @Override
    public void onResponse(WatchResponse response) {
        if (response.getCanceled()) {
            fail(new Failure.Refusal(0, UNKNOWN, response.getCancelReason().replaceFirst("^rpc error: .*? desc = ", "")));
        } else {
            outcome.complete(Outcome.ok(response));
        }
    }

    @Override
    public void onEnd(WatchEnd end) {
        if (end instanceof WatchEnd.Broken broken) {
            outcome.complete(Outcome.of(broken.error().asDefinite()));
        } else {
            fail(new Failure.Broken(Failure.Stage.SENT, Failure.Cause.BROKEN, "the stream ended without a response"));
        }
    }

    private void fail(Failure failure) {
        outcome.complete(Outcome.of(ErrorTable.classify(failure).asDefinite()));
    }
}
