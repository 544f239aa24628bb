package io.minos.client.coverage;

import com.google.protobuf.Message;
import io.minos.client.ErrorTable;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the requests of one stream, and pairs each with the response that answers it. Thread-safe. */
final class CountedStream {
    /** The watch id of the response to a progress request ({@code clientv3.InvalidWatchID}). */
    private static final long WHOLE_STREAM = -1;

    private final RequestCounter counter;
    /** What etcd answers in order: the creations of watches, and all requests of other streams. */
    private final Deque<RequestCounter.Request> inOrder = new ArrayDeque<>();

    private final Map<Long, RequestCounter.Request> cancellations = new HashMap<>();
    /** Only the last one waits: etcd drops a progress request while a watch of the stream is catching up. */
    private RequestCounter.@Nullable Request progress;

    private boolean ended;

    CountedStream(RequestCounter counter) {
        this.counter = counter;
    }

    /** To be called before the request is given to the transport. */
    synchronized void sending(Message request) {
        if (ended) {
            return;
        }
        RequestCounter.Request counted = counter.sent(ApiSchema.ETCD.rowsOf(request, true));
        if (request instanceof WatchRequest watch && watch.hasCancelRequest()) {
            cancellations.put(watch.getCancelRequest().getWatchId(), counted);
        } else if (request instanceof WatchRequest watch && watch.hasProgressRequest()) {
            progress = counted;
        } else {
            inOrder.add(counted);
        }
    }

    synchronized void received(Message response) {
        RequestCounter.Request request = response instanceof WatchResponse watch ? answeredBy(watch) : inOrder.poll();
        if (request != null) {
            request.answered();
        }
    }

    private RequestCounter.@Nullable Request answeredBy(WatchResponse response) {
        if (response.getCreated()) {
            RequestCounter.Request creation = inOrder.poll();
            return response.getCanceled() ? null : creation; // both at once is a refusal
        } else if (response.getCanceled()) {
            return cancellations.remove(response.getWatchId());
        } else if (response.getWatchId() != WHOLE_STREAM) {
            return null;
        }
        RequestCounter.Request request = progress;
        progress = null;
        return request;
    }

    synchronized void ended(WatchEnd end) {
        if (!ended && end instanceof WatchEnd.Broken broken && ErrorTable.provesNotSent(broken.error())) {
            inOrder.forEach(RequestCounter.Request::neverLeft);
            cancellations.values().forEach(RequestCounter.Request::neverLeft);
            if (progress != null) {
                progress.neverLeft();
            }
        }
        ended = true;
    }
}
