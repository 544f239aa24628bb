package io.minos.client.operation;

import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.RangeStreamResponse;
import java.util.concurrent.CompletableFuture;

/** Sends a range as {@code RangeStream}, whose response must be that of {@code Range}, and is checked as such. */
final class StreamedRanges {
    private StreamedRanges() {}

    /** Each chunk is read by itself, so it has no other order and no filters (v3rpc/key.go). */
    static boolean canSend(RangeRequest range) {
        return !range.getRangeEnd().isEmpty()
                && range.getRevision() >= 0
                && range.getSortTarget() == RangeRequest.SortTarget.KEY
                && range.getSortOrder() != RangeRequest.SortOrder.DESCEND
                && range.getMinModRevision() == 0
                && range.getMaxModRevision() == 0
                && range.getMinCreateRevision() == 0
                && range.getMaxCreateRevision() == 0;
    }

    static CompletableFuture<Outcome<RangeResponse>> send(Endpoint endpoint, RangeRequest range) {
        return endpoint.call(Rpc.RANGE_STREAM, range)
                .thenCompose(outcome -> outcome.problem()
                                .filter(error -> refusesOnlyStreams(error, range))
                                .isPresent()
                        ? endpoint.call(Rpc.RANGE, range)
                        : CompletableFuture.completedFuture(outcome.map(RangeStreamResponse::getRangeResponse)));
    }

    /** A member may have been downgraded, a learner serves no stream, and a compaction may overtake the chunks. */
    private static boolean refusesOnlyStreams(CallError error, RangeRequest range) {
        return switch (error.name()) {
            case "unimplemented", "learner" -> true;
            case "compacted" -> range.getRevision() == 0;
            default -> false;
        };
    }
}
