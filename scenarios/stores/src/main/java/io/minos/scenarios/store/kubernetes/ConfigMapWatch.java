package io.minos.scenarios.store.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.scenarios.store.PrefixWatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One watch request, with bookmarks. The server ends it after a few seconds, and the workload resumes it elsewhere. */
final class ConfigMapWatch implements Watcher<ConfigMap> {
    /** A server sends a bookmark once a minute, and 2 s before a watch times out (storage/cacher/cache_watcher.go). */
    private static final long TIMEOUT_SECONDS = 5;

    private static final Pattern OLDEST = Pattern.compile("too old resource version: \\d+ \\((\\d+)\\)");

    private final ApiServer server;
    private final String prefix;
    private final PrefixWatch stream;
    /** Completes when the watch's first response is recorded, which all others must follow. */
    private final CompletableFuture<Boolean> created = new CompletableFuture<>();

    ConfigMapWatch(ApiServer server, String prefix, PrefixWatch stream) {
        this.server = server;
        this.prefix = prefix;
        this.stream = stream;
    }

    /** @param startRevision 0 for a list and a watch from its revision, as an informer begins */
    void open(long startRevision) {
        stream.afterEnd(() -> created.complete(false));
        long listed = startRevision == 0 ? newestRevision() : 0;
        // Version 0 would begin with the objects that exist. No object has revision 1.
        long after = Math.max(1, Math.max(listed, startRevision - 1));
        Watch watch = server.watch(
                prefix,
                new ListOptionsBuilder()
                        .withResourceVersion(Long.toString(after))
                        .withAllowWatchBookmarks(true)
                        .withTimeoutSeconds(TIMEOUT_SECONDS)
                        .build(),
                this);
        stream.afterEnd(watch::close);
        stream.created(listed);
        created.complete(true);
    }

    private long newestRevision() {
        return ConfigMapStore.revision(
                server.list(prefix, new ListOptionsBuilder().withLimit(1L).build()));
    }

    @Override
    public void eventReceived(Watcher.Action type, ConfigMap object) {
        created.join();
        switch (type) {
            case ADDED, MODIFIED, DELETED -> stream.events(List.of(event(type, ConfigMaps.kv(object))));
            case BOOKMARK -> stream.progress(ConfigMaps.revision(object));
            default -> stream.broken(new CallError("watch-error", false, ""));
        }
    }

    /** The checks then see that an object is added only when it is created, and is deleted with its last value. */
    static WatchStream.WatchEvent event(Watcher.Action type, Kv kv) {
        return type == Watcher.Action.DELETED
                ? new WatchStream.WatchEvent(
                        true, new Kv(kv.key(), "", 0, kv.mod(), 0, 0), new Kv(kv.key(), kv.value()))
                : new WatchStream.WatchEvent(
                        false,
                        new Kv(kv.key(), kv.value(), type == Watcher.Action.ADDED ? kv.mod() : 0, kv.mod(), 0, 0),
                        null);
    }

    @Override
    public void onClose(WatcherException cause) {
        PrefixWatch.inBackground(() -> {
            created.join();
            if (cause.isHttpGone()) {
                expired(String.valueOf(cause.getMessage()));
            } else {
                stream.finished();
            }
        });
    }

    /** The watch cache names the oldest version from which it can resume. Without it, a client lists again. */
    private void expired(String message) {
        Matcher oldest = OLDEST.matcher(message);
        try {
            stream.compacted(1 + (oldest.find() ? Long.parseLong(oldest.group(1)) : newestRevision()));
        } catch (CallFailedException e) {
            stream.broken(e.error());
        }
    }
}
