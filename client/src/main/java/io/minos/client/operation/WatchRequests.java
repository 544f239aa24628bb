package io.minos.client.operation;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.history.ByteText;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchCreateRequest.FilterType;
import java.time.Duration;

/** Turns a {@link WatchSpec} into etcd's request, and into the history's record of that request. */
final class WatchRequests {
    private WatchRequests() {}

    static WatchCreateRequest create(WatchSpec spec) {
        WatchOptions options = spec.options();
        ByteString prefix = ByteString.copyFromUtf8(spec.prefix());
        boolean wholePrefix = options.key().isEmpty();
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(wholePrefix ? prefix : bytes(options.key()))
                .setRangeEnd(wholePrefix ? EtcdStore.prefixEnd(prefix) : bytes(options.rangeEnd()))
                .setStartRevision(spec.startRevision())
                .setPrevKv(spec.prevKv())
                .setProgressNotify(options.progressNotify())
                .setFragment(options.fragment())
                .setWatchId(options.id());
        if (options.noPut()) {
            create.addFilters(FilterType.NOPUT);
        }
        if (options.noDelete()) {
            create.addFilters(FilterType.NODELETE);
        }
        return create.build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFrom(ByteText.bytes(text));
    }

    /** @param stream empty if the watch has a stream of its own */
    static Action.Watch action(String watch, WatchSpec spec, String stream, Duration readPause) {
        WatchOptions options = spec.options();
        return new Action.Watch(
                watch,
                spec.prefix(),
                spec.startRevision(),
                spec.prevKv(),
                options.key(),
                options.rangeEnd(),
                options.binary(),
                options.noPut(),
                options.noDelete(),
                options.fragment(),
                !options.progressNotify(),
                options.id(),
                spec.asksProgress(),
                stream,
                readPause.toMillis());
    }
}
